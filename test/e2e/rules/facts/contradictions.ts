import { DATABASE_NODES, SITES, STORE_NODES, type Truth } from './faults.js';
import { type Listed, STATUS_KINDS, type StatusKind } from './status-kinds.js';
import type { KindViews, Views } from './views.js';

type Verdict = 'works' | 'down' | 'unknown';

/** Each kind has its own words. `unavailable` says only that no report shows the object working. */
const VERDICTS: Readonly<Record<string, Verdict>> = {
  working: 'works',
  up: 'works',
  ready: 'works',
  degraded: 'works',
  '1': 'works',
  down: 'down',
  failed: 'down',
  '0': 'down',
  unknown: 'unknown',
  unavailable: 'unknown',
  absent: 'unknown',
};

const stateOf = ({ status }: Listed): string => status.availability?.state ?? status.state ?? '';
const isDown = (object: Listed): boolean => VERDICTS[stateOf(object)] === 'down';

/** Lists each answer that differs from another view's answer, or from what clients get. */
export function listContradictions(views: Views, truth: Truth): string[] {
  return [
    ...Object.entries(STATUS_KINDS).flatMap(([type, kind]) => [...checkKind(type, kind, views, truth)]),
    ...checkSites(views, truth),
    ...checkNodes(views, truth),
    ...checkBackups(views, truth),
  ];
}

function* checkKind(type: string, kind: StatusKind, views: Views, truth: Truth): Generator<string> {
  const own = views.kinds.get(type)!;
  if (own.list.length === 0) yield `${type}: the sample cluster has none`;
  const objects = own.list.filter((object) => stateOf(object) !== 'off');
  for (const object of objects) {
    const [title, state] = [`${type} ${object.name}`, stateOf(object)];
    for (const [view, answer] of listAnswers(type, kind, object, own, views))
      if (VERDICTS[answer] !== VERDICTS[state]) yield `${title}: ${view} says ${answer}, the list ${state}`;
    const { state: detailed = state } = object.status;
    if (isDown(object) && VERDICTS[detailed] !== 'down') yield `${title}: status.state says ${detailed}, the list down`;
    if (!allowedVerdicts(type, kind.works(object, truth), truth).includes(VERDICTS[state]) && state !== 'unavailable')
      yield `${title}: the list says ${state}, which clients do not get`;
    if (state === 'unavailable' && kind.works(object, truth) === true && truth.isObservable)
      yield `${title}: the list says unavailable, although it works`;
    const isAlarmed = views.alarms.some(
      (one) => one.code === kind.outage && one.subject.id === object.id && one.isOutage,
    );
    if (kind.outage !== undefined && isAlarmed !== isDown(object))
      yield `${title}: the alarms have ${isAlarmed ? 'an' : 'no'} outage, the list says ${state}`;
  }
  if (kind.part === undefined) return;
  const part = views.health.parts.find(({ name }) => name === kind.part)?.state;
  // A site's own files are its owner's matter, and no outage of the cluster.
  const isOutage = objects.some((one) => isDown(one) && one.status.availability?.cause !== 'files');
  if ((part === 'down') !== isOutage) yield `${type}: health says ${part}, and ${isOutage ? 'one' : 'none'} is down`;
}

function allowedVerdicts(type: string, works: boolean | undefined, truth: Truth): (Verdict | undefined)[] {
  if (works === undefined) return ['works', 'down', 'unknown'];
  const verdict = works ? 'works' : 'down';
  // Only app servers see whether a database service works.
  const isSeen = truth.isObservable && (truth.hasAppServer || type !== 'database-service');
  return isSeen ? [verdict] : [verdict, 'unknown'];
}

function* listAnswers(
  type: string,
  { command, series }: StatusKind,
  { id, name }: Listed,
  { singles, table }: KindViews,
  { metrics, summary }: Views,
): Generator<[view: string, answer: string]> {
  yield ['its own route', stateOf(singles.find((one) => one.id === id)!)];
  if (command !== undefined) yield ['the CLI', table.get(name) ?? 'nothing'];
  if (series !== undefined) yield ['the metric', metrics.get(series(name)) ?? 'absent'];
  const resource = summary.resources.find((one) => one.id === id);
  if (resource !== undefined) yield ['the dashboard', resource.availability.state];
  if (type !== 'site') return;
  yield [
    'the dashboard',
    summary.siteProblems.find(({ sites }) => sites.some((one) => one.id === id))?.state ?? 'working',
  ];
}

/** Lists the domains of the sites that are down, and that the cluster's admin must hear of. */
export const listAlarmingSites = ({ kinds }: Views, truth: Truth): string[] =>
  kinds
    .get('site')!
    .list.filter(({ name }) => name in SITES && truth.isObservable)
    .filter(({ name }) => truth.listCauses(name).some((cause) => cause !== 'files'))
    .map(({ name }) => `${name}.example`);

function* checkSites(views: Views, truth: Truth): Generator<string> {
  const named = views.alarms.flatMap(({ affectedSites }) => affectedSites?.sites ?? []).map(({ title }) => title);
  for (const site of views.kinds.get('site')!.list.filter(({ name }) => name in SITES)) {
    const cause = site.status.availability?.cause ?? '';
    if (isDown(site) && !truth.listCauses(site.name).includes(cause))
      yield `site ${site.name}: the cause is not ${cause}`;
    if (stateOf(site) === 'working' && named.includes(`${site.name}.example`))
      yield `site ${site.name}: an alarm names it, although it works`;
    for (const node of truth.isObservable ? truth.listLostNodes(site.name) : []) {
      const affected = views.problems.find(({ name }) => name === node)?.affected ?? [];
      if (!affected.some(({ id }) => id === site.id)) yield `site ${site.name}: "Affected" of ${node} lacks it`;
    }
  }
  for (const domain of listAlarmingSites(views, truth)) {
    if (!named.includes(domain)) yield `site ${domain}: no alarm names it`;
    if (!views.printedAlarms.includes(domain)) yield `site ${domain}: no alarm in the CLI names it`;
  }
}

function* checkNodes({ nodes, alarms, metrics }: Views, truth: Truth): Generator<string> {
  for (const { id, name, status } of nodes) {
    const answers = {
      'the list': status.fresh,
      'the metric': metrics.get(`node_fresh{node="${name}"}`) === '1',
      'the alarm': !alarms.some(
        (one) => one.code === 'node-state' && one.subject.id === id && one.severity === 'error',
      ),
    };
    for (const [view, isReporting] of Object.entries(answers))
      if (isReporting !== truth.isReporting(name)) yield `node ${name}: ${view} is wrong about its reports`;
  }
}

function* checkBackups({ kinds, coverage, alarms, metrics }: Views, truth: Truth): Generator<string> {
  const subjects = [
    ['store', 'store-backup', STORE_NODES['own']!],
    ['database-service', 'database-backup', DATABASE_NODES['own']!],
  ] as const;
  for (const [type, code, node] of subjects) {
    if (!truth.isReporting(node) || (type === 'database-service' && truth.isBroken('mariadb'))) continue;
    const { id, status } = kinds.get(type)!.list.find(({ name }) => name === 'own')!;
    const answers = {
      ...(type === 'store' && { 'the list': status.backup?.state === 'failed' }),
      'the destination': coverage.find(({ kind, name }) => kind === type && name === 'own')?.state === 'failed',
      'the metric': metrics.get(`backup_failed{kind="${type}",name="own"}`) === '1',
      'the alarm': alarms.some((one) => one.code === code && one.subject.id === id),
    };
    for (const [view, hasFailed] of Object.entries(answers))
      if (hasFailed !== truth.isBroken('backup')) yield `${type} own: ${view} is wrong about its backup`;
  }
}
