import { messageOf } from '#libs/errors';
import { expect } from '../../../lab/src/checks/expect.js';
import type { WholeCluster } from '../cluster/cluster.js';
import { type Change, CHANGES, PASSWORD } from '../in-force/changes.js';
import type { Trial } from './experiment.js';
import { expectNoFailedRequest } from './planned.js';
import { SMS } from '../cluster/layout.js';

/** Returns what is wrong with the change. */
async function tryChange(cluster: WholeCluster, change: Change): Promise<string[]> {
  const { command, probe, wanted, confirmation } = change;
  await change.prepare?.(cluster);
  // SMPP allows only short passwords.
  const password = command.startsWith('sms ') ? SMS.password : PASSWORD;
  const apply = (): Promise<string> => cluster.cli(`${command} --wait`, `${password}\n`);
  if (probe === undefined || wanted === undefined) return apply().then(() => []);
  const askServers = (): Promise<string[]> =>
    Promise.all(cluster.servers.map(({ address }) => probe(address, cluster)));
  const before = await askServers();
  await apply();
  const after = await askServers();
  if (confirmation !== undefined) await cluster.cli(confirmation);
  return [
    ...before.filter((answer) => wanted.test(answer)).map(() => `a client got ${String(wanted)} even before`),
    ...after.filter((answer) => !wanted.test(answer)).map((answer) => `a client got ${answer.slice(0, 700)}`),
  ];
}

export const inForce: Trial = {
  name: 'in-force',
  about: 'each kind of object is changed on the busy cluster, and used as soon as --wait returns',
  async run(experiment) {
    const failed: string[] = [];
    const fromMs = Date.now();
    await experiment.withoutJudgingHealth(async () => {
      for (const step of Object.values(CHANGES).flatMap((changes) => (typeof changes === 'string' ? [] : changes))) {
        const change = typeof step === 'function' ? await step(experiment.cluster) : step;
        const [fault] = await tryChange(experiment.cluster, change).catch((error: unknown) => [messageOf(error)]);
        experiment.say(`  ${change.command}${fault === undefined ? '' : `: ${fault}`}`);
        if (fault !== undefined) failed.push(change.command);
      }
    });
    expect(failed.length === 0, `These changes were not in force:\n${failed.join('\n')}`);
    expectNoFailedRequest('The changes', experiment.measureImpact(fromMs));
  },
};
