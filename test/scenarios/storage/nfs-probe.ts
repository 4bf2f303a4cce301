import type { ExamineOptions, Finding, FindingCode } from '#libs/node-nfs';
import type { ScenarioCluster } from '../support/cluster.js';
import { FILER, STORE } from '../support/machines.js';
import { NfsStore } from '../support/nfs-store.js';
import { expect, expectEqual, type Measure } from '../../../lab/src/checks/expect.js';
import type { Scenario } from '../support/scenario.js';

const NETWORK = '10.86.0.0/24';
const FSID = 101;
const SIZE_MB = 64;
/** The guest is emulated, and slow when the host is busy. */
const DEADLINE_MS = 20_000;

type Report = Readonly<Record<FindingCode, Finding>>;
type Expected = Partial<Record<FindingCode, readonly [verdict: Finding['verdict'], value: unknown]>>;

/** Examines an export from a machine with its own address, as a node's agent would. */
async function examineFrom(
  cluster: ScenarioCluster,
  { ipv4 }: { readonly ipv4: string },
  path: string,
  options: ExamineOptions,
): Promise<{ readonly report: Report; readonly elapsedMs: number }> {
  const wish = JSON.stringify({ deadlineMs: DEADLINE_MS, expectedFsid: FSID, ...options });
  const argv = [process.execPath, cluster.program('examiner'), ipv4, path, wish];
  const { exitCode, stdout, stderr } = await cluster.client.exec(argv, { timeoutMs: 2 * DEADLINE_MS });
  expect(exitCode === 0, `the examination of ${ipv4}${path} failed: ${stderr}`);
  const { findings, elapsedMs } = JSON.parse(stdout) as { findings: readonly Finding[]; elapsedMs: number };
  return { report: Object.fromEntries(findings.map((one) => [one.code, one])) as Report, elapsedMs };
}

function expectFindings(report: Report, expected: Expected, where: string): void {
  for (const [code, wanted] of Object.entries(expected)) {
    const { verdict, value, explanation } = report[code as FindingCode];
    expectEqual([verdict, value], [...wanted], `${where}, ${code} ("${explanation}")`);
  }
}

async function proveRecommended(cluster: ScenarioCluster, store: NfsStore, measure: Measure): Promise<void> {
  const changedAt = `stat -c %Z ${store.pathOf('e')}`;
  const before = await store.run(changedAt);
  const asRoot = await examineFrom(cluster, STORE, '/e', { fromLowPort: true });
  const { report } = asRoot;
  expectFindings(
    report,
    {
      versions: ['ok', ['4.1', '4.2']],
      export: ['unknown', null],
      'may-mount': ['ok', true],
      security: ['ok', ['sys']],
      'low-port': ['ok', true],
      writable: ['ok', true],
      'root-squash': ['ok', true],
      fsid: ['ok', `${FSID}`],
      lacks: ['ok', []],
      'lease-time': ['ok', 15],
    },
    'the recommended export',
  );
  const size = Number(report.size.value);
  expect(
    size > 0.7 * SIZE_MB * 2 ** 20 && size <= SIZE_MB * 2 ** 20,
    `the size of ${SIZE_MB} MB is reported as ${size}`,
  );
  expectEqual(await store.run(changedAt), before, 'the time of the last change of the directory');
  expectEqual((await store.run('ls /proc/fs/nfsd/clients')).trim(), '', 'clients that the examination left behind');
  measure(`4.1 and 4.2 only, as root: everything reported in ${asRoot.elapsedMs} ms, nothing changed or left behind`);

  const high = await examineFrom(cluster, STORE, '/e', { fromLowPort: false });
  expectFindings(high.report, { 'may-mount': ['unknown', null], 'low-port': ['unknown', null] }, 'from a high port');
  measure(`from a high port: "${high.report['may-mount'].explanation}"`);
  const other = await examineFrom(cluster, STORE, '/other', { fromLowPort: true });
  expectFindings(other.report, { 'may-mount': ['error', false] }, 'a missing directory');
}

async function proveChanges(cluster: ScenarioCluster, store: NfsStore, measure: Measure): Promise<void> {
  const cases: readonly (readonly [options: string, FindingCode, Finding['verdict'], unknown])[] = [
    ['ro,no_subtree_check,root_squash', 'writable', 'error', false],
    ['rw,no_subtree_check,no_root_squash', 'root-squash', 'warning', false],
    ['rw,no_subtree_check,insecure', 'low-port', 'warning', false],
    ['rw,no_subtree_check,sec=krb5:krb5p', 'security', 'error', ['krb5', 'krb5p']],
  ];
  for (const [options, code, verdict, value] of cases) {
    await store.changeExport('e', { options });
    const { report } = await examineFrom(cluster, STORE, '/e', { fromLowPort: true });
    expectFindings(report, { [code]: [verdict, value] }, options);
    measure(`${options}: "${report[code].explanation}"`);
  }
}

async function proveVersion3(cluster: ScenarioCluster, measure: Measure): Promise<void> {
  const fromEachPort = { versions: ['warning', ['3']], export: ['warning', ['*']], 'may-mount': ['ok', true] } as const;
  for (const fromLowPort of [true, false]) {
    const { report, elapsedMs } = await examineFrom(cluster, FILER, '/data', { fromLowPort });
    const expected: Expected = {
      ...fromEachPort,
      'low-port': ['warning', false],
      'root-squash': ['warning', false],
      writable: ['ok', true],
      fsid: ['error', '7'],
    };
    expectFindings(report, expected, `NFS 3, ${fromLowPort ? 'as root' : 'from a high port'}`);
    measure(`NFS 3 ${fromLowPort ? 'as root' : 'from a high port'}: reported in ${elapsedMs} ms`);
  }
}

async function run(cluster: ScenarioCluster, measure: Measure): Promise<void> {
  const e = { name: 'e', fsid: FSID, clients: NETWORK, sizeMb: SIZE_MB };
  const store = await NfsStore.start(cluster.lab.machine(STORE.name), 'recommended', [e]);
  try {
    await proveRecommended(cluster, store, measure);
    await proveChanges(cluster, store, measure);
    await store.pause();
    const { report, elapsedMs } = await examineFrom(cluster, STORE, '/e', { fromLowPort: true });
    expectFindings(report, { reachable: ['error', false], size: ['unknown', null] }, 'a server that is off');
    measure(`nfsd off: "${report.reachable.explanation}" after ${elapsedMs} ms`);
  } finally {
    await store.stop();
  }
  const options = 'rw,no_subtree_check,insecure,no_root_squash';
  const data = { name: 'data', fsid: 7, clients: '*', options };
  const filer = await NfsStore.start(cluster.lab.machine(FILER.name), 'version-3', [data]);
  try {
    await proveVersion3(cluster, measure);
  } finally {
    await filer.stop();
  }
}

export const nfsProbe: Scenario = {
  name: 'nfs-probe',
  about: 'what is right and wrong with an export is reported before it is mounted, on the kernel’s own NFS server',
  run,
};
