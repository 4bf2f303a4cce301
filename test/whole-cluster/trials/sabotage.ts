/** Breaks the cluster in ways that it cannot notice or repair, to show that each check of the other trials can fail. */
import { expect, sleep } from '../../../lab/src/checks/expect.js';
import { mustRun } from '../../../lab/src/index.js';
import { Audit } from '../checks/audit.js';
import { BackupCheck } from '../checks/backup-check.js';
import { PurgeCheck } from '../checks/purge-check.js';
import { deliverMail } from '../clients/mail.js';
import { sendSms } from '../clients/sms.js';
import { expectPage } from '../clients/visitor.js';
import { outside } from '../cluster/cluster.js';
import { MAILBOX, ROLE_ADDRESSES, SITE, VIRTUAL_IP, VISITOR_NETWORK } from '../cluster/layout.js';
import { untilDispatched } from '../in-force/probes.js';
import { type Experiment, type Trial, Violation } from './experiment.js';
import { runInSite } from './site-user.js';

const OUTAGE_MS = 60_000;
/** Refuses a third of the connections of visitors, and all of IMAP clients, before they reach the cluster. */
const REFUSALS = `table inet sabotage { chain output { type filter hook output priority 0;
  ip saddr ${VISITOR_NETWORK} tcp flags == syn numgen random mod 3 == 0 reject with tcp reset;
  tcp dport 993 reject with tcp reset; }; }\n`;

function expectReported({ say }: Experiment, violations: readonly string[], wanted: readonly RegExp[]): void {
  for (const pattern of wanted) {
    const found = violations.find((one) => pattern.test(one));
    expect(found !== undefined, `No check has reported ${String(pattern)}:\n${violations.join('\n')}`);
    say(`    reported: ${found}`);
  }
}

async function observeViolations(experiment: Experiment, title: string, event: () => Promise<void>): Promise<string[]> {
  try {
    await experiment.observe(title, event);
    return [];
  } catch (error) {
    if (!(error instanceof Violation)) throw error;
    return error.message.split('\n');
  }
}

async function misleadHealth(experiment: Experiment): Promise<void> {
  const { cluster } = experiment;
  const violations = await observeViolations(experiment, 'health is misled, and an address is copied', async () => {
    await cluster.cli(`services add unused tcp/${VIRTUAL_IP}:9 --wait`);
    await sleep(OUTAGE_MS);
    await cluster.cli('services remove unused --wait');
    await cluster.untilProtected();
    await mustRun(outside, ['nft', '--file', '-'], { stdin: REFUSALS });
    await sleep(OUTAGE_MS).finally(() => mustRun(outside, ['nft', 'delete table inet sabotage']));
    const copy = `${ROLE_ADDRESSES['mail-main']}/32 dev eth0`;
    await cluster.witness.run(`ip address add ${copy} && sleep 6; ip address delete ${copy}`);
  });
  expectReported(experiment, violations, [
    /said down/,
    /% of the requests of page/,
    /inbox was not served/,
    /both had/,
  ]);
}

async function skipPurge(experiment: Experiment): Promise<void> {
  experiment.say('  A page changes without a purge');
  const purges = new PurgeCheck(experiment.cluster);
  await purges.warmUp();
  await purges.edit();
  expectReported(experiment, await purges.findViolations(), [
    /server-1 serves the outdated/,
    /server-2 serves the outdated/,
  ]);
}

async function damageData(experiment: Experiment): Promise<void> {
  const { cluster, clients, say } = experiment;
  say('  Acknowledged data is deleted and doubled');
  const backups = await BackupCheck.start(cluster, clients);
  // This also waits for the automatic first backup, whose snapshots would otherwise hide the damage.
  const earlyViolations = await backups.backUpAfterFaults();
  expect(earlyViolations.length === 0, `Before the damage: ${earlyViolations.join('\n')}`);
  const [line, otherLine] = clients.listAcknowledged('file');
  const [row, otherRow] = clients.listAcknowledged('row');
  const [[upload], [policy], [text = '']] = [
    clients.listAcknowledged('upload'),
    clients.listAcknowledged('change'),
    clients.listAcknowledged('sms'),
  ];
  const writer = await cluster.findHolder('database-main');
  const runSql = (sql: string): Promise<string> =>
    writer.run(`mariadb -S /var/lib/directorate-db/*/run/mysqld.sock ${SITE.name} -e "${sql}"`);
  await expectPage(`/file.php?key=${otherLine}`, 'done');
  await expectPage(`/row.php?key=${otherRow}`, 'done');
  await runInSite(writer, `sed -i '/^${line}$/d' data/lines && sed -i 1p data/cron-runs && rm uploads/${upload}`);
  await runSql(`DELETE FROM entry WHERE name = '${row}'`);
  await cluster.cli(`policies remove ${policy} --wait`);
  const copy = { to: '+447700900123', text, from: 'SHOP' };
  const { body } = await cluster.api.send<{ id: string }>('POST', '/sms/messages', copy);
  await untilDispatched(cluster, body.id);
  await loseSms(experiment);
  const imap = ['curl', '--silent', '--insecure', '--user', `${MAILBOX.address}:${MAILBOX.password}`];
  for (const command of [String.raw`STORE 1:* +FLAGS.SILENT \Deleted`, 'CLOSE'])
    await mustRun(outside, [...imap, `imaps://${MAILBOX.server}/INBOX`, '--request', command]);
  // Dovecot refuses the audit's FETCH 1:* in an empty mailbox.
  await deliverMail('after-the-deletion');

  const lost = ['lines', 'database rows', 'uploads', 'changes', 'SMS', 'mails'].map((what) => RegExp(`Lost ${what}`));
  const doubled = ['lines', 'database rows', 'cron runs', 'SMS'].map((what) => RegExp(`Doubled ${what}`));
  expectReported(experiment, await new Audit(cluster, clients).findViolations({ waitsForQueues: false }), [
    ...lost,
    ...doubled,
  ]);
  expectReported(experiment, await backups.backUpAfterFaults(), [RegExp(`backup lacks 2 .*${line}, ${row}`)]);
  await runInSite(writer, `sed -i '/^${otherLine}$/d' data/lines && sed -i 1d data/cron-runs`);
  await runSql(`DELETE FROM entry WHERE name = '${otherRow}'`);
}

/** Sends an SMS through a link that reports it as delivered, and drops it. */
async function loseSms({ cluster, clients }: Experiment): Promise<void> {
  await cluster.cli('sms links add nowhere --loopback');
  await cluster.cli('sms routes add nowhere --to +49 --links nowhere --order 0 --wait');
  const key = `lost-${Date.now()}`;
  const id = await sendSms(VIRTUAL_IP, key, '+4915112345678');
  await untilDispatched(cluster, id);
  clients.messageIds.set(key, id);
  clients.attempts.push({ kind: 'sms', key, fromMs: Date.now(), toMs: Date.now(), failure: null });
  await cluster.cli('sms routes remove nowhere');
  await cluster.cli('sms links remove nowhere --wait');
}

export const sabotage: Trial = {
  name: 'sabotage',
  about: 'the cluster is broken on purpose, and each check must report that',
  async run(experiment) {
    await misleadHealth(experiment);
    await experiment.withoutClients(async () => {
      await skipPurge(experiment);
      await damageData(experiment);
      experiment.clients.forgetHistory();
    });
  },
};
