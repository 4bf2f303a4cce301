import { Injectable } from '@nestjs/common';
import { importAnswer } from '#libs/contracts';
import { DomainError } from '#libs/errors';
import { MachineQuestions } from '../../fleet/commands/machine-questions.js';
import { type ReportingNode, Reports } from '../../fleet/node-reports/reports.js';
import type { Actor } from '../../platform/actor/actor.js';
import { Transactor } from '../../platform/database/transactor.js';
import { invalidInput } from '../../platform/http/problems/validation.pipe.js';
import { importingMachine } from '../files/importing-machine.js';
import type { NodeBackupsView } from './api/import-view.dto.js';
import { findStore } from './planning/import-facts.js';

const PATIENCE_MS = 20_000;

type NodeHints = Readonly<Record<'node' | 'backup' | 'store', string | undefined>>;

/** Finds the backups in the nodes' import directories, and the node that reads a source. */
@Injectable()
export class ImportSources {
  constructor(
    private readonly reports: Reports,
    private readonly questions: MachineQuestions,
    private readonly transactor: Transactor,
  ) {}

  /** Storage nodes come first, because clients upload to the first node, and a director may have little space. */
  async list(actor: Actor): Promise<NodeBackupsView[]> {
    const nodes = (await this.reports.readAll()).filter((node) => node.report !== null);
    nodes.sort((one, other) => rankForUpload(one) - rankForUpload(other));
    const answers = await Promise.allSettled(nodes.map((node) => this.listOn(actor, node)));
    return answers.flatMap((answer) => (answer.status === 'fulfilled' ? answer.value : []));
  }

  /** `formerId` is the node that has read this source before, and may still have its copy. */
  async chooseNode(actor: Actor, input: NodeHints, formerId: string | undefined): Promise<ReportingNode> {
    const nodes = await this.reports.readAll();
    const node =
      input.node === undefined
        ? await this.findDefault(actor, input, nodes, formerId)
        : nodes.find(({ name }) => name === input.node);
    if (node === undefined) throw invalidInput([{ pointer: '/node', message: 'is not a node of the cluster' }]);
    if (node.report === null) throw new DomainError('node-unreachable', node.silence);
    return node;
  }

  private async findDefault(
    actor: Actor,
    { backup, store: storeName }: NodeHints,
    nodes: readonly ReportingNode[],
    formerId: string | undefined,
  ): Promise<ReportingNode | undefined> {
    const store = await findStore(this.transactor.reader, storeName);
    if (store === undefined)
      throw new DomainError(
        'conflict',
        storeName === undefined ? 'The cluster has no store for sites yet.' : `There is no store ${storeName}.`,
      );
    const usual = nodes.find(({ id, report }) => id === formerId && report !== null) ?? importingMachine(store, nodes);
    if (backup === undefined) return usual;
    const listed = await this.list(actor);
    const owners = listed.filter(({ sources }) => sources.some(({ name }) => name === backup)).map(({ node }) => node);
    // A node lists only its newest sources, so it may have the backup anyway. If not, its answer says where to put it.
    return owners.length === 0 || owners.includes(usual.name) ? usual : nodes.find(({ name }) => name === owners[0]);
  }

  private async listOn(actor: Actor, { id: machineId, name: machineName }: ReportingNode): Promise<NodeBackupsView> {
    const answer = await this.questions.queryNode(actor, {
      machineId,
      machineName,
      type: 'import.examine',
      kind: 'site.examine-import',
      patienceMs: PATIENCE_MS,
      payload: { domains: [], source: null, from: null },
      title: `List the import sources on ${machineName}`,
      step: 'Read the import directory',
    });
    const { folder: directory, sources } = importAnswer.parse(answer);
    return { node: machineName, directory, sources };
  }
}

function rankForUpload({ roles }: ReportingNode): number {
  if (roles.includes('storage')) return 0;
  return roles.includes('app-server') ? 1 : 2;
}
