/**
 * Applies a node's document with the agent's own firewall and director, and then stops itself, so that it costs no
 * instructions. After SIGCONT, it applies the file again, which saves the minute that its start takes in the guest.
 *
 * usage: node apply-document.js <state directory> <file with the document>
 */
import { writeSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { probe } from '#libs/checks';
import type { MachineState } from '#libs/contracts';
import { BackgroundProcesses, createLinuxHost, createProbeTools, trackRulesetChanges } from '#libs/host';
import { composeDirector } from '../../../apps/node-agent/src/load-balancing/director/compose-director.js';
import { ownAddresses } from '../../../apps/node-agent/src/machine/machine-facts.js';
import { FirewallFiles } from '../../../apps/node-agent/src/network/firewall/firewall-files.js';
import { FirewallPart } from '../../../apps/node-agent/src/network/firewall/firewall.part.js';
import { systemClock as clock } from '../../../apps/node-agent/src/shared/clock.js';
import { Log } from '../../../apps/node-agent/src/shared/log.js';
import { StateDirectory } from '../../../apps/node-agent/src/shared/state-directory.js';

const BOOT_ID = 'bench';
const [path = '', file = ''] = process.argv.slice(2);
let document: MachineState | null = null;
const host = createLinuxHost();
const tools = createProbeTools(host.commands);
const folder = new StateDirectory(path);
await folder.prepare();
const log = new Log(
  'warn',
  (line) => process.stderr.write(line),
  () => clock.now(),
);
const firewall = new FirewallPart({
  commands: host.commands,
  files: new FirewallFiles(new StateDirectory(folder.pathOf('firewall')), new BackgroundProcesses(), BOOT_ID),
  clock,
  isSuspended: false,
  hasRulesetChanged: trackRulesetChanges(),
});
const director = composeDirector({
  host,
  folder,
  bootId: BOOT_ID,
  documents: { current: () => document },
  member: () => null,
  clock,
  log,
  random: Math.random,
  probe: (check, target) => probe(check, target, tools),
  dialer: tools.dialer,
  device: () => 'eth0',
  ownAddresses,
  isNetworkReady: () => true,
  emitEvent: ({ message }) => log.info(message),
  wakeReconciler: () => undefined,
  wakeReporter: () => undefined,
});

await director.load();
for (;;) {
  document = JSON.parse(await readFile(file, 'utf8')) as MachineState;
  for (const part of [firewall, ...director.before]) {
    const { failures } = await part.reconcile(document);
    if (failures.length > 0) throw new Error(`${part.name}: ${JSON.stringify(failures.slice(0, 3))}`);
  }
  writeSync(process.stdout.fd, 'applied\n');
  process.kill(process.pid, 'SIGSTOP');
}
