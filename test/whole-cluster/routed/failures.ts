import { once } from 'node:events';
import { connect } from 'node:net';
import { eventually, expectEqual, expectInTime, sleep, waitUnless } from '../../../lab/src/checks/expect.js';
import type { Machine } from '../../../lab/src/install/machine.js';
import type { HetznerModel } from '../../shared/servers/hetzner/hetzner-model.js';
import { RECOVERY_MS } from '../cluster/cluster.js';
import { VIRTUAL_IP, VISITOR_ADDRESSES } from '../cluster/layout.js';
import type { VisitedPair } from '../guide/visited-pair.js';
import { PROVIDER_DELAY_MS } from './provider-network.js';

const FAILOVER_LIMIT_MS = PROVIDER_DELAY_MS + 3000;
const ATTEMPT_MS = 100;

/** A page would also wait for the store, which fails over only after its lease. */
async function acceptsConnection(localAddress: string | undefined): Promise<boolean> {
  const socket = connect({ host: VIRTUAL_IP, port: 443, localAddress }).on('error', () => undefined);
  try {
    await once(socket, 'connect', { signal: AbortSignal.timeout(ATTEMPT_MS) });
    return true;
  } finally {
    socket.destroy();
  }
}

function findHolder({ cluster }: VisitedPair, provider: HetznerModel): Machine {
  const holder = cluster.servers.find(({ name }) => name === provider.holderOf(VIRTUAL_IP));
  waitUnless(holder !== undefined, 'The provider routes the virtual IP to no server.');
  return holder;
}

export async function cutPowerOfHolder(pair: VisitedPair, provider: HetznerModel): Promise<void> {
  const holder = findHolder(pair, provider);
  const cutAtMs = Date.now();
  const [, gapMs] = await Promise.all([
    holder.cutPower(),
    sleep(ATTEMPT_MS).then(async () => {
      let attempts = 0;
      const visit = (): Promise<boolean> => acceptsConnection(VISITOR_ADDRESSES[attempts++ % VISITOR_ADDRESSES.length]);
      await eventually('the virtual IP to answer', RECOVERY_MS, visit, 10);
      return Date.now() - cutAtMs;
    }),
  ]);
  const survivor = pair.cluster.otherServer(holder);
  pair.say(
    `    ${survivor.name} answers at the virtual IP after ${gapMs} ms, of which the provider took ${PROVIDER_DELAY_MS}`,
  );
  expectEqual(provider.holderOf(VIRTUAL_IP), survivor.name, 'the server that answered');
  await pair.untilServed(survivor);
  await holder.boot();
  await pair.untilRecovered();
  expectInTime('the failover of the virtual IP', gapMs, FAILOVER_LIMIT_MS);
}

export async function rebootHolder(pair: VisitedPair, provider: HetznerModel): Promise<void> {
  const holder = findHolder(pair, provider);
  await holder.shutDown();
  expectEqual(provider.holderOf(VIRTUAL_IP), pair.cluster.otherServer(holder).name, 'the holder after the shutdown');
  await holder.boot();
  await pair.untilRecovered();
}

export async function moveInConsole(pair: VisitedPair, provider: HetznerModel): Promise<void> {
  const holder = findHolder(pair, provider);
  await provider.route(VIRTUAL_IP, pair.cluster.otherServer(holder).name);
  const { ms } = await eventually('the route to be corrected', RECOVERY_MS, () =>
    Promise.resolve(findHolder(pair, provider) === holder),
  );
  pair.say(`    the route is corrected after ${ms} ms`);
  await pair.untilRecovered();
}

/** No manager can run until the agents have set the overlay up from their stored documents. */
export async function cutPowerOfBoth(pair: VisitedPair): Promise<void> {
  await Promise.all(pair.cluster.servers.map((server) => server.cutPower()));
  await Promise.all(pair.cluster.servers.map((server) => server.boot()));
  await pair.untilRecovered();
}
