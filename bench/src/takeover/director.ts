/**
 * The agent's failover between directors without the rest of the agent, which would need IPVS. SIGHUP hands the address over.
 *
 * usage: node director.js <directory> <virtual IP> <own address> <address of the other>
 */
import { composeFailover } from '../../../apps/node-agent/src/load-balancing/failover/compose-failover.js';
import { ownAddresses } from '../../../apps/node-agent/src/machine/machine-facts.js';
import { PendingEffects } from '../../../apps/node-agent/src/machine-state/pending-effects.js';
import { systemClock as clock } from '../../../apps/node-agent/src/shared/clock.js';
import { Log } from '../../../apps/node-agent/src/shared/log.js';
import { StateDirectory } from '../../../apps/node-agent/src/shared/state-directory.js';
import type { MachineState } from '#libs/contracts';
import { createLinuxHost, createProbeTools } from '#libs/host';

const RECONCILE_MS = 1500;
const [path = '', address = '', ownAddress = '', other = ''] = process.argv.slice(2);
const group = {
  routerId: 51,
  addresses: [{ address, prefixLength: 24 }],
  isPreferred: false,
  ownAddress,
  others: [{ name: 'other', address: other }],
};
const document: MachineState = {
  version: 1,
  clusterId: '',
  machineId: '',
  name: 'director',
  revision: 1,
  epoch: 1,
  roles: ['director'],
  addresses: [],
  director: null,
  realServer: [],
  services: [],
  sections: { failover: { advertMilliseconds: 100, transport: 'unicast', isHeld: false, groups: [group] } },
};
const log = new Log(
  'info',
  (line) => process.stdout.write(line),
  () => clock.now(),
);
const host = createLinuxHost();
const { part, watch } = composeFailover({
  host,
  dialer: createProbeTools(host.commands).dialer,
  folder: new StateDirectory(path),
  bootId: 'bench',
  ownAddresses,
  clock,
  effects: new PendingEffects(clock),
  log,
  documents: { current: () => document },
  device: () => 'eth0',
  random: Math.random,
  outbox: { event: ({ message }) => log.info(message) },
  onService: ({ state }) => log.info(`keepalived: ${state}`),
  onMove: () => undefined,
  onChange: (): void => log.info('report', watch.report()),
});

process.on('SIGHUP', () => void watch.handOver());
await part.load();
watch.start();
for (;;) {
  for (const { message } of (await part.reconcile(document)).failures) log.error(message);
  await clock.sleep(RECONCILE_MS);
}
