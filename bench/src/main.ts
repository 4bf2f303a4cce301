/**
 * Runs benchmarks, each together with its peer. Usage: main.js list | NAME… [--json] | all [--json]. The exit status is
 * 0 if all requested benchmarks ran. It does not depend on the targets; the output shows which were met.
 */
import { mkdir } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { accountImport } from './site-imports/account-import.js';
import { backups } from './backups/backups.js';
import type { Bench } from './bench.js';
import { checks10k } from './checks/checks-10k.js';
import { coreTimes } from './core/core-times.js';
import { dnsBenches } from './dns/dns.js';
import { failoverBenches } from './failover/failover.js';
import { forwardingCost } from './forwarding/forwarding-cost.js';
import { growth } from './growth/growth.js';
import { idleAgent } from './idle/idle-agent.js';
import { idleManager } from './idle/idle-manager.js';
import { imap } from './imap/imap.js';
import { apiReads } from './panel/api-reads.js';
import { panelJobs } from './panel/jobs/panel-jobs.js';
import { panelList } from './panel/panel-list.js';
import { panelLoad } from './panel/panel-load.js';
import { panelStatus } from './panel/panel-status.js';
import { forPeople, toResult } from './report.js';
import { environment } from './environment.js';
import { managerTakeover } from './roles/manager-takeover.js';
import { roles } from './roles/roles.js';
import { fileUpload } from './sites/file-upload.js';
import { siteBatch } from './sites/site-batch.js';
import { sites } from './sites/sites.js';
import { smsIn } from './sms/sms-in.js';
import { smsMemory } from './sms/sms-memory.js';
import { smppSession } from './smpp/smpp-session.js';
import { tableBenches } from './table/table-benches.js';
import { takeover } from './takeover/takeover.js';
import { powerCut, storePause } from './whole-cluster/power-cut.js';
import { wholeCluster } from './whole-cluster/whole-cluster.js';
import { hostingBenches } from './wordpress/wordpress.js';

const BENCHES: readonly Bench[] = [
  ...failoverBenches,
  checks10k,
  ...tableBenches,
  forwardingCost,
  takeover,
  coreTimes,
  roles,
  managerTakeover,
  wholeCluster,
  powerCut,
  storePause,
  idleAgent,
  idleManager,
  apiReads,
  panelLoad,
  panelList,
  panelStatus,
  panelJobs,
  sites,
  siteBatch,
  fileUpload,
  ...hostingBenches,
  backups,
  accountImport,
  growth,
  ...dnsBenches,
  imap,
  smppSession,
  smsIn,
  smsMemory,
];
const projectDir = fileURLToPath(new URL('../../..', import.meta.url));
const isJson = process.argv.includes('--json');
const names = process.argv.slice(2).filter((word) => word !== '--json');

/** Progress goes to standard error, so that with --json, standard output has only JSON lines. */
const say = (line: string): void => console.error(line);
const print = (line: string): void => console.log(line);

async function runOne(bench: Bench): Promise<boolean> {
  const stateDir = join(resolve(process.env['DIRECTORATE_STATE'] ?? join(projectDir, '.state')), 'bench', bench.name);
  await mkdir(stateDir, { recursive: true });
  say(`▶ ${bench.name}: ${bench.about}`);
  try {
    for (const comparison of await bench.run({ projectDir, stateDir, say })) {
      const result = toResult(comparison);
      print(isJson ? JSON.stringify(result) : forPeople(result));
    }
    return true;
  } catch (error) {
    say(`✗ ${bench.name}: ${error instanceof Error ? (error.stack ?? error.message) : String(error)}`);
    return false;
  }
}

async function runAll(benches: readonly Bench[]): Promise<boolean> {
  const around = environment();
  print(
    isJson
      ? JSON.stringify({ name: 'surroundings', ...around })
      : Object.entries(around)
          .map(([what, text]) => `${what}: ${text}`)
          .join('\n'),
  );
  let isWhole = true;
  for (const bench of benches) isWhole = (await runOne(bench)) && isWhole;
  return isWhole;
}

const chosen = names.includes('all') ? BENCHES : BENCHES.filter(({ name }) => names.includes(name));
const unknown = names.filter((word) => word !== 'all' && word !== 'list' && !BENCHES.some(({ name }) => name === word));
if (names.length === 1 && names[0] === 'list') {
  for (const { name, about } of BENCHES) print(`${name.padEnd(14)} ${about}`);
} else if (chosen.length > 0 && unknown.length === 0) {
  process.exitCode = (await runAll(chosen)) ? 0 : 1;
} else {
  const what = unknown.length > 0 ? `There is no benchmark ${unknown.join(', ')}; \`list\` names them.\n` : '';
  console.error(`${what}usage: npm run bench -- list | NAME… [--json] | all [--json]`);
  process.exitCode = 2;
}
