/** The two ways in which a pair fails over without a witness. */
import { type Machine, SWITCH_ADDRESS } from '../../../lab/src/install/machine.js';
import { BOARD_USER, startRedfishBoard } from '../../shared/servers/redfish-board.js';
import { eventually, expect } from '../../../lab/src/checks/expect.js';
import { RECOVERY_MS, type WholeCluster } from '../cluster/cluster.js';
import type { VisitedPair } from './visited-pair.js';

const FIRST_BOARD_PORT = 8441;

/** The switch plays the router. */
export async function useTieBreaker(pair: VisitedPair): Promise<void> {
  await pair.cluster.cli(`redundancy update --tie-breaker ${SWITCH_ADDRESS} --accept-split-brain`);
  await pair.untilRecovered();
}

/** The machine is then powered off, because the test has to reconnect to it in any case. */
export async function untilResetByWatchdog(server: Machine): Promise<void> {
  const isReset = async (): Promise<boolean> =>
    (await server.readConsole()).includes('softdog: Initiating system reboot');
  await eventually(`the watchdog of ${server.name} to reset it`, RECOVERY_MS, isReset, 1000);
  await server.cutPower();
}

/** Starts simulated management boards, which can cut the power of the servers. */
export async function startBoards({ servers }: WholeCluster): Promise<void> {
  for (const [place, server] of servers.entries()) {
    const power = { isOn: () => server.isOn, switchOff: () => void server.cutPower() };
    await startRedfishBoard(SWITCH_ADDRESS, FIRST_BOARD_PORT + place, power);
  }
}

/** Lets Debian's fence agent use the boards. */
export async function useFenceDevices(pair: VisitedPair): Promise<void> {
  const { cluster } = pair;
  await cluster.cli('redundancy update --tie-breaker none');
  for (const [place, server] of cluster.servers.entries()) {
    const port = FIRST_BOARD_PORT + place;
    const device = `--host ${SWITCH_ADDRESS} --port ${port} --user-name ${BOARD_USER.userName} --insecure`;
    await cluster.cli(`redundancy set-fence ${server.name} ${device}`, `${BOARD_USER.password}\n`);
  }
  await pair.untilRecovered();
}

export function expectFenced(server: Machine): void {
  expect(!server.isOn, `${server.name} was not powered off.`);
}
