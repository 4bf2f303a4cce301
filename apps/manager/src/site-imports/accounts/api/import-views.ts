import { Injectable } from '@nestjs/common';
import { In } from 'typeorm';
import { Transactor } from '../../../platform/database/transactor.js';
import { SiteEntity } from '../../../sites/model/site.entity.js';
import type { AccountImportEntity, ImportPlan, ImportStep, PlannedSite } from '../../model/account-import.js';
import { ImportPlanner } from '../running/import-planner.js';
import { listFinalTasks } from './final-tasks.js';
import type {
  AccountImportPlanView,
  AccountImportStepView,
  AccountImportSummaryView,
  AccountImportView,
  PlannedSiteView,
} from './import-view.dto.js';

export function toSummary({
  id,
  revision,
  createdAt,
  updatedAt,
  name,
  state,
  details,
}: AccountImportEntity): AccountImportSummaryView {
  const { source, node, run, survey, failure } = details;
  const identity = { id, revision, createdAt, updatedAt, name };
  const summary = {
    ...identity,
    state,
    node: node.name,
    account: run?.plan.account ?? null,
    failure,
    sourceVersion: survey?.version ?? null,
    server: null,
  };
  if ('backup' in source) return summary;
  const { host, port, user, login } = source.server;
  return { ...summary, server: { host, port, user, login, hostKey: survey?.hostKey ?? null } };
}

@Injectable()
export class ImportViews {
  constructor(
    private readonly planner: ImportPlanner,
    private readonly transactor: Transactor,
  ) {}

  async view(entity: AccountImportEntity): Promise<AccountImportView> {
    const { state, details } = entity;
    const { reading, choices } = details;
    // A run that began before the source was read again is history.
    const run = state === 'planned' || reading.isDone !== true ? null : details.run;
    const proposal = state === 'planned' ? await this.planner.propose(entity) : null;
    const plan = (proposal?.run ?? run)?.plan;
    const steps = [reading, ...(run?.steps ?? [])];
    const current = steps.find(({ isDone }) => isDone !== true);
    const isActive = state === 'reading' || state === 'running';
    const taskDetails =
      state === 'succeeded' && run !== null ? listFinalTasks(entity, run, await this.readAddresses(run.plan)) : [];
    return Object.assign(toSummary(entity), {
      choices: choices as AccountImportView['choices'],
      plan: plan === undefined ? null : toPlanView(plan, entity, proposal?.replacedSites ?? []),
      steps: steps
        .filter((step) => step === current || isShown(step))
        .map((step) => toStepView(step, step === current ? (isActive ? 'running' : 'stopped') : 'pending')),
      tasks: taskDetails.map(({ text, command }) => (command === null ? text : `${text}: ${command}`)),
      taskDetails,
      notes: steps.flatMap(({ notes = [] }) => notes),
    });
  }

  private async readAddresses({ sites }: ImportPlan): Promise<string[]> {
    const found = await this.transactor.reader.findBy(SiteEntity, { name: In(sites.map(({ name }) => name)) });
    return [...new Set(found.map(({ virtualIp }) => virtualIp))];
  }
}

/** A part has to be sent only if another node needs it, which shows when the step's turn comes. */
const isShown = ({ goal, operationId }: ImportStep): boolean => goal.kind !== 'send' || operationId !== undefined;

function toStepView(
  { title, isDone, operationId, waiting }: ImportStep,
  otherwise: AccountImportStepView['state'],
): AccountImportStepView {
  return {
    title,
    state: isDone === true ? 'done' : otherwise,
    detail: waiting?.reason ?? '',
    operationId: operationId ?? null,
  };
}

function toPlanView(
  { account, isNewAccount, isOlderSource, sites, obstacles, warnings }: ImportPlan,
  { details: { survey } }: AccountImportEntity,
  replacedSites: readonly string[],
): AccountImportPlanView {
  const skipped = survey?.hosts.filter(({ root }) => !sites.some((site) => site.root === root)) ?? [];
  return {
    account,
    isNewAccount,
    sites: sites.map(toSiteView),
    replacedSites: [...replacedSites],
    isOlderSource,
    skippedDomains: skipped.flatMap(({ domains }) => domains.slice(0, 1)),
    databases: survey?.databases.map(({ name }) => name) ?? [],
    obstacles: [...obstacles],
    warnings: [...warnings],
  };
}

function toSiteView(site: PlannedSite): PlannedSiteView {
  const { name, isNew, domains, root, bytes, quotaMegabytes, applications, formerPhpVersion, phpVersion, usesApache } =
    site;
  return {
    name,
    isNew,
    domains,
    root,
    paths: site.includes,
    bytes,
    quotaMegabytes,
    applications,
    formerPhpVersion,
    phpVersion,
    usesApache,
    databases: site.databases.map((database) => database.name),
    databaseUsers: site.databaseUsers.map((user) => user.name),
    mail: site.mail,
    zones: site.zones,
    cronJobs: site.cronJobs.length,
    hasCertificate: site.hasCertificate,
  };
}
