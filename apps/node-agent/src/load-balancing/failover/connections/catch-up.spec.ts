import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { Readable } from 'node:stream';
import { describe, expect, it, onTestFinished } from 'vitest';
import { syncDaemon } from '#libs/contracts';
import type { IpvsConnection } from '#libs/ipvs';
import { systemClock } from '../../../shared/clock.js';
import { Log } from '../../../shared/log.js';
import { web } from '../../../testing/machine-rig.js';
import { sharedGroup } from '../../../testing/shared-ips.js';
import { CatchUp } from './catch-up.js';
import { ConnectionTable } from './connection-table.js';
import { PeerChannel } from './peer-channel.js';

const log = new Log('error', () => undefined, () => new Date()); // prettier-ignore
const [ACTIVE, BACK] = ['127.0.0.2', '127.0.0.3'];
const connection = (clientPort: number): IpvsConnection => ({
  protocol: 'tcp',
  clientAddress: '10.0.0.5',
  clientPort,
  virtualAddress: '10.0.0.100',
  virtualPort: 80,
  realServerAddress: '10.0.0.11',
  realServerPort: 80,
  state: 'ESTABLISHED',
  expiresSeconds: 900,
});

/**
 * Two agents on loopback. The first `lostRounds` connection tables do not reach the kernel of the returning director.
 */
async function pairWith(active: readonly IpvsConnection[], lostRounds = 0) {
  const spare = createSocket('udp4').bind(0, '127.0.0.1');
  await once(spare, 'listening');
  onTestFinished(() => void spare.close());
  const seen = { rounds: 0, learnt: [] as IpvsConnection[] };
  const director = (ownAddress: string, address: string, kernel: readonly IpvsConnection[]) => {
    const table = new ConnectionTable({
      read: () => Readable.from(kernel),
      daemons: () => Promise.resolve(['master', 'backup'].map((state) => syncDaemon.parse({ state, interface: 'lo' }))),
      services: () => [web],
      carried: () => new Set(['10.0.0.100']),
      send: async (_daemon, entries) => {
        seen.rounds += 1;
        for await (const entry of entries) {
          if (seen.rounds > lostRounds) seen.learnt.push(connection(Buffer.from(entry).readUInt16BE(10)));
        }
      },
    });
    const channel = new PeerChannel({
      onPeerReconfigured: () => undefined,
      port: spare.address().port,
      answer: () => table.syncToPeers(),
      clock: systemClock,
      log,
    });
    channel.configure([sharedGroup({ ownAddress, others: [{ name: 'other', address }] })]);
    onTestFinished(() => channel.configure([]));
    return { table, channel };
  };
  const [giver, back] = [director(ACTIVE, BACK, active), director(BACK, ACTIVE, seen.learnt)];
  return { seen, giver, back, catchUp: new CatchUp({ ...back, clock: systemClock, log }) };
}

describe(CatchUp.name, () => {
  it('requests the table until it arrives, even if it exceeds one datagram, and then stops', async () => {
    const { catchUp, seen } = await pairWith(
      Array.from({ length: 8192 }, (_, at) => connection(at + 1)),
      1,
    );
    expect(catchUp.isInSync()).toBe(false);
    await catchUp.runIfDue();
    await catchUp.runIfDue();
    expect([catchUp.isInSync(), seen.rounds, seen.learnt.length]).toEqual([true, 2, 8192]);
  });

  it('does not receive the connections of other addresses and services', async () => {
    const others = [
      { ...connection(2), virtualAddress: '10.0.0.101' },
      { ...connection(3), virtualPort: 81 },
    ];
    const { catchUp, seen } = await pairWith([connection(1), ...others]);
    await catchUp.runIfDue();
    expect(seen.learnt).toEqual([connection(1)]);
  });

  it('gives up when nothing arrives, and does not claim to be in sync', async () => {
    const { catchUp } = await pairWith([connection(1)], Infinity);
    await catchUp.runIfDue();
    expect(catchUp.isInSync()).toBeNull();
  });

  it('does not count a round during which the director was down again', async () => {
    const { catchUp } = await pairWith([connection(1)]);
    const pursuing = catchUp.runIfDue();
    catchUp.fallBehind();
    await pursuing;
    expect(catchUp.isInSync()).toBe(false);
  });

  it('gets no answer from a director that does not know the requester', async () => {
    const { giver, back, seen } = await pairWith([connection(1)]);
    giver.channel.configure([sharedGroup({ ownAddress: ACTIVE, others: [{ name: 'other', address: '127.0.0.4' }] })]);
    expect([await back.channel.request(ACTIVE, { kind: 'tell' }, 600), seen.rounds]).toEqual([null, 0]);
  });
});
