import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import type { Entry } from '../ports.js';
import { ClusterState } from './cluster-state.js';

/** The keys in a release's etcd, and what its API said about the role at that moment. */
interface Recorded {
  readonly roleId: string;
  readonly holderId: string;
  readonly epoch: number;
  readonly entries: readonly Entry[];
}

const RELEASES = new URL('../../../../test/releases/', import.meta.url);
const WITH_ETCD = readdirSync(RELEASES).filter((name) => readdirSync(new URL(name, RELEASES)).includes('etcd.json'));
/** The addresses of a fixture's other writer roles: that of 0.3 also has a mail service. */
const OTHER_OWNERS: Record<string, string[][]> = { '0.3': [['198.51.100.26', '01MB7G2CSDT0E9H2BE0BQMJRZY']] };

it.each(WITH_ETCD)('reads the holder, epoch and address that release %s wrote to etcd', (name) => {
  const { roleId, holderId, epoch, entries } = JSON.parse(
    readFileSync(new URL(`${name}/etcd.json`, RELEASES), 'utf8'),
  ) as Recorded;
  const state = new ClusterState(entries);
  expect(state.viewOf(roleId)).toMatchObject({ holderId, epoch });
  expect([...state.addressOwners()]).toEqual([...(OTHER_OWNERS[name] ?? []), ['198.51.100.25', roleId]]);
});
