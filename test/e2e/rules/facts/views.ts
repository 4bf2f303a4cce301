import supertest from 'supertest';
import type { Schemas } from '#libs/api-client';
import { findKind } from '#libs/kinds';
import type { SampleCluster } from '../support/sample-cluster.js';
import { type Listed, STATUS_KINDS } from './status-kinds.js';

interface Problem {
  readonly name: string;
  readonly affected: readonly { readonly id: string }[];
}

/** The panel has compiler settings of its own, so this import must stay hidden from the compiler of the tests. */
const DASHBOARD = '../../../../apps/panel/src/pages/monitoring/dashboard/attention.js';
const { listProblems } = (await import(DASHBOARD)) as { listProblems: (watched: object) => Problem[] };

export interface KindViews {
  readonly list: readonly Listed[];
  /** The same objects, each from its own route. */
  readonly singles: readonly Listed[];
  /** The cells of the column STATE, by name. */
  readonly table: ReadonlyMap<string, string>;
}

/** Everything that the cluster says about its state at one time. */
export interface Views {
  readonly kinds: ReadonlyMap<string, KindViews>;
  readonly nodes: readonly Schemas['NodeView'][];
  readonly summary: Schemas['HealthSummaryView'];
  readonly health: Schemas['HealthView'];
  readonly alarms: readonly Schemas['AlarmView'][];
  readonly coverage: Schemas['BackupDestinationView']['coverage'];
  /** The dashboard's list "Needs attention". */
  readonly problems: readonly Problem[];
  readonly metrics: ReadonlyMap<string, string>;
  readonly printedAlarms: string;
}

export async function readViews(sample: SampleCluster): Promise<Views> {
  const { admin, manager } = sample.cluster;
  const read = async <T>(path: string): Promise<T> => (await admin.get(path)).body as T;
  const readItems = async <T>(path: string): Promise<T[]> => (await read<{ items: T[] }>(`${path}?limit=100`)).items;
  const kinds = new Map<string, KindViews>();
  for (const [type, { command }] of Object.entries(STATUS_KINDS)) {
    const path = findKind(type)!.path!.replace('/api/v1', '');
    const list = await readItems<Listed>(path);
    const singles = await Promise.all(list.map(({ id }) => read<Listed>(`${path}/${id}`)));
    const table = command === undefined ? new Map() : parseStates((await sample.cli(...command.split(' '))).out);
    kinds.set(type, { list, singles, table });
  }
  const [nodes, alarms, services] = [
    await readItems<Schemas['NodeView']>('/nodes'),
    await readItems<Schemas['AlarmView']>('/alarms'),
    await readItems<Schemas['VirtualServiceView']>('/virtual-services'),
  ];
  const { text } = await supertest(manager.server).get('/metrics').set('authorization', `Bearer ${admin.token}`);
  return {
    kinds,
    nodes,
    alarms,
    summary: await read('/health/summary'),
    health: await read('/health'),
    coverage: (await read<Schemas['BackupDestinationView']>('/backup-destination')).coverage,
    problems: listProblems({ services, nodes, alarms }),
    metrics: new Map([...text.matchAll(/^directorate_(.+) (\S+)$/gm)].map(([, series, value]) => [series!, value!])),
    printedAlarms: (await sample.cli('alarms', 'list')).out,
  };
}

function parseStates(table: string): Map<string, string> {
  const [heading = '', ...rows] = table.trimEnd().split('\n');
  const readCell = (row: string, column: string): string => row.slice(heading.indexOf(column)).split(' ')[0]!;
  return new Map(rows.map((row) => [readCell(row, 'NAME'), readCell(row, 'STATE')]));
}
