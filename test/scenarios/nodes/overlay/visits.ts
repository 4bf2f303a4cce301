import type { AddressFamily } from '#libs/domain';
import { eventually, waitUnlessEqual } from '../../../../lab/src/checks/expect.js';
import { RESPONDER_PORT } from '../../support/agent.js';
import type { ScenarioMember } from '../../support/machines.js';
import { FAMILIES, MEMBERS, type OverlayCluster, ROUTER, VIRTUAL_IPS, WAIT_MS } from './overlay-cluster.js';

/** Enough connections for the scheduler to pick each of three servers. */
export const CONNECTIONS = 20;

/** Opens a connection to the service as the descriptor 3 of a shell. */
export const connectTo = (family: AddressFamily): string => `exec 3<>/dev/tcp/${VIRTUAL_IPS[family]}/${RESPONDER_PORT}`;

/** Repeats a script that prints a server's name, until a round passes without a failure and has reached every server. */
export async function untilAllAnswer(
  overlay: OverlayCluster,
  script: string,
  servers: readonly ScenarioMember[] = MEMBERS,
): Promise<void> {
  const askAll = async (): Promise<boolean> => {
    const names = await overlay.shell(ROUTER, `for _ in {1..${CONNECTIONS}}; do timeout 5 bash -ec '${script}'; done`);
    waitUnlessEqual(
      [...new Set(names.trim().split('\n'))].sort(),
      servers.map(({ name }) => name),
      'the servers',
    );
    return true;
  };
  await eventually(`every server to answer ${script}`, WAIT_MS, askAll, 500);
}

/** Returns the milliseconds until every server answers in both families. */
export async function untilServed(overlay: OverlayCluster, servers?: readonly ScenarioMember[]): Promise<number> {
  const beganMs = Date.now();
  for (const family of FAMILIES) await untilAllAnswer(overlay, `${connectTo(family)}; echo NAME >&3; cat <&3`, servers);
  return Date.now() - beganMs;
}
