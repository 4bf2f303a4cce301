import { watchFile } from 'node:fs';
import { isIPv6 } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import {
  type ManagerConfig,
  type PairOrder,
  pairOrderFile,
  readPairAddress,
  readPairNotice,
  readPairOrder,
  withPairDatabase,
} from '#libs/config';
import { createLogger } from '#libs/nest-kit';
import { closeListeners, listen } from './listeners.js';
import { withRepository } from './nodes/packages/repository/serve-repository.js';
import { standbyAnswers } from './platform/lease/standby-answers.js';

const POLL_MS = 200;
const WATCH_MS = 1000;
const END_MS = 5000;

const turnOf = (order: PairOrder | null): string =>
  JSON.stringify([order?.pairId, order?.epoch, order?.mode === 'standby']);

function findPanelUrl({ stateDir, apiPort }: ManagerConfig): string | null {
  const address = readPairAddress(stateDir);
  return address === null ? null : `https://${isIPv6(address) ? `[${address}]` : address}:${apiPort}/`;
}

/**
 * Waits until this manager is the active manager, and then returns its settings. In a manager pair, the local agent
 * decides which manager is active. If the agent changes its decision, the process exits and systemd restarts it.
 * `warmUp` runs during the wait.
 */
export async function awaitTurn(config: ManagerConfig, warmUp: () => Promise<unknown>): Promise<ManagerConfig> {
  const { stateDir } = config;
  const log = (line: string): void => createLogger('manager', config.logLevel).info(line);
  let order = readPairOrder(stateDir);
  if (order?.mode === 'standby') {
    const { partnerName } = order;
    const answers = standbyAnswers(
      () => partnerName,
      () => readPairNotice(stateDir),
      () => findPanelUrl(config),
    );
    const listeners = await listen(config, withRepository(withPairDatabase(config, order), answers));
    log(`On standby in the manager pair with ${partnerName}.`);
    await warmUp();
    while (order?.mode === 'standby') {
      await sleep(POLL_MS);
      order = readPairOrder(stateDir);
    }
    await closeListeners(listeners, 0);
  }
  const turn = turnOf(order);
  const exitIfOrderChanged = (): void => {
    if (turnOf(readPairOrder(stateDir)) === turn) return;
    log("The agent has changed this manager's role in the pair. Exiting; the new role applies after the restart.");
    process.kill(process.pid, 'SIGTERM');
    setTimeout(() => process.exit(0), END_MS).unref();
  };
  watchFile(pairOrderFile(stateDir), { interval: WATCH_MS, persistent: false }, exitIfOrderChanged);
  // Catches a change made before the watch started.
  setTimeout(exitIfOrderChanged, WATCH_MS).unref();
  return withPairDatabase(config, order);
}
