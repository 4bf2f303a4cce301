import type { Schemas } from '#libs/api-client';
import type { IpvsDriver } from '#libs/domain';
import { mustRun } from '../../../lab/src/index.js';
import { BUSYBOX } from '../../../lab/src/machines/namespace-exec.js';
import type { ScenarioCluster } from './cluster.js';
import { DIRECTOR } from './machines.js';
import { eventually, PATIENCE_MS } from '../../../lab/src/checks/expect.js';

const DIRECTORY = '/run/ipvsadm-recorder';
const LOG = `${DIRECTORY}/rules`;
/** Runs the real ipvsadm, and logs each rule that it is given, as arguments or as a line for `-R`. */
const RECORDER = `#!${BUSYBOX} sh
case $1 in
  -R) tee -a ${LOG} | /usr/sbin/ipvsadm -R; exit ;;
  -[AEDaedC]) printf '%s\\n' "$*" >> ${LOG} ;;
esac
exec /usr/sbin/ipvsadm "$@"
`;
/** Puts the recorder first in the agent's PATH. The mount is private, so it ends with the agent. */
const START_WITH_RECORDER = `mkdir -p ${DIRECTORY}
printf %s "$0" > ${DIRECTORY}/ipvsadm
chmod +x ${DIRECTORY}/ipvsadm
: > ${LOG}
mount --bind ${DIRECTORY} /usr/local/sbin
exec "$@"`;

/** Waits until the API shows that the director uses this driver. */
export async function untilDriver(cluster: ScenarioCluster, driver: IpvsDriver): Promise<void> {
  await eventually(`the director to report the driver ${driver}`, PATIENCE_MS, async () => {
    const { directors } = await cluster.api.get<Schemas['CapabilitiesView']>('/capabilities');
    return directors.find(({ name }) => name === DIRECTOR.name)?.driver === driver;
  });
}

/**
 * Restarts the director's agent with another driver, and waits until the agent has applied its document. With
 * `ipvsadm`, the rules that the agent writes are recorded.
 */
export async function switchDriver(cluster: ScenarioCluster, driver: IpvsDriver): Promise<void> {
  const agent = cluster.agent(DIRECTOR);
  const prefix = driver === 'ipvsadm' ? ['unshare', '--mount', 'sh', '-ec', START_WITH_RECORDER, RECORDER] : [];
  await agent.stopForRestart();
  await agent.start({ prefix, env: { DIRECTORATE_AGENT_IPVS_DRIVER: driver } });
}

/** Returns the rules that the agent has passed to ipvsadm since the switch to that driver, one on each line. */
export const readRecordedRules = (cluster: ScenarioCluster): Promise<string> => mustRun(cluster.director, ['cat', LOG]);
