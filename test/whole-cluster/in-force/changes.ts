import type { Schemas } from '#libs/api-client';
import { AGENT_PORT, SFTP_PORT, SHELL_PORT } from '#libs/contracts';
import type { KindType } from '#libs/kinds';
import { roleMacOf } from '#libs/net';
import { SWITCH_ADDRESS } from '../../../lab/src/install/machine.js';
import type { WholeCluster } from '../cluster/cluster.js';
import { SITE, SMS } from '../cluster/layout.js';
import { UPLOAD_KEY_FILE } from '../cluster/site.js';
import { chooseBackupTime, scheduledBackupSince } from './backup-schedule.js';
import {
  arpReply,
  balancedPort,
  checkedPortAmong,
  cronOutput,
  dnsRecord,
  imapLogin,
  mailGreeting,
  mailTo,
  onServer,
  openPort,
  page,
  ping,
  type Probe,
  relayAmong,
  securePage,
  smsFromPhone,
  smsTo,
  sshLogin,
} from './probes.js';
import { installProviderProgram, PROVIDER_PROGRAM, routeAfterHandover } from './provider-program.js';

export interface Change {
  /** The words of `directorate`. The command gets `--wait`, and a password if it asks for one. */
  readonly command: string;
  /** Without a probe, the change only prepares or tidies up. */
  readonly probe?: Probe;
  /** What the probe must not get before the change, and must get right after it. */
  readonly wanted?: RegExp;
  /** The command that keeps the change. It runs after the probe. */
  readonly confirmation?: string;
  /** What an admin does on the servers before the command. */
  readonly prepare?: (cluster: WholeCluster) => Promise<unknown>;
}

/** For a change that depends on what earlier runs on the same disks have left. */
type PlanChange = (cluster: WholeCluster) => Promise<Change>;

export const PASSWORD = SITE.databasePassword;
const SUCCESS = /exit 0$/;
const FAILURE = /exit [1-9]\d*$/;
const { name: shop, domain } = SITE;
const OTHER_IP = '10.77.0.82';
const OTHER_PORT = 13_013;
const GERMAN_NUMBER = '+4915112345678';

const change = (command: string, probe: Probe, wanted: RegExp): Change => ({ command, probe, wanted });
const status = (code: number): RegExp => RegExp(`^HTTP/1.1 ${code}`);
const databaseLogin = (name: string): Probe =>
  page(`/login.php?user=${shop}_user&password=${PASSWORD}&database=${name}`);
const addGroup = `redundancy-groups add office --identity desk --node server-1 --addresses ${OTHER_IP} --standbys server-2`;
const adminerPage = securePage('db.hosting.example');
const agentPort = openPort(AGENT_PORT);
const proxiedVisit = page('/who.php', domain, '--header', 'X-Forwarded-For: 192.0.2.7');

/** A store cannot shrink again, and the nodes of a replicated store cannot host a second one. */
const growStore: PlanChange = async ({ api }) => {
  const store = await api.byName<Schemas['StoreView']>('/stores', 'main');
  const megabytes = (store?.spec.sizeBytes ?? 0) / 2 ** 20;
  const compare = `df -m --output=size /srv/stores/main | awk 'NR == 2 { print ($1 > ${megabytes} ? "grown" : $1) }'`;
  return change(`stores update main --size ${megabytes + 256}M`, onServer(compare), /grown/);
};

const scheduleBackup: PlanChange = async (cluster) => {
  const command = `backups schedules add nightly --time ${await chooseBackupTime(cluster)}`;
  return change(command, scheduledBackupSince(Date.now()), /started/);
};

/**
 * The changes that test each kind, in their order, or the reason why there are none. Each list removes or archives
 * what it has added. A kind that is added to the product does not compile until it has an entry.
 */
export const CHANGES: Readonly<Record<KindType, readonly (Change | PlanChange)[] | string>> = {
  site: [
    change('sites add news.example --user gazette', page('/', 'news.example'), status(200)),
    change('sites update gazette --domains news.example,more.example', page('/', 'more.example'), status(200)),
    change('sites remove gazette', page('/', 'news.example'), status(404)),
    change(`sites update ${shop} --php-memory 192M`, page('/memory.php'), /\n192M/),
    change(`sites update ${shop} --php-memory 128M`, page('/memory.php'), /\n128M/),
  ],
  account: [
    { command: 'plans add basic --disk 50M --sites 1' },
    { command: 'accounts order acme acme.example --plan basic --password' },
    change('accounts suspend acme', page('/', 'acme.example'), status(503)),
    change('accounts resume acme', page('/', 'acme.example'), status(200)),
    change('accounts terminate acme', page('/', 'acme.example'), status(404)),
  ],
  redirect: [
    change(`sites redirects add ${shop} old --path /old --target /new`, page('/old'), status(301)),
    change(`sites redirects remove ${shop} old`, page('/old'), status(404)),
  ],
  'protected-directory': [
    change(`sites protected-directories add ${shop} staff --path /staff --user ada`, page('/staff/'), status(401)),
    change(`sites protected-directories remove ${shop} staff`, page('/staff/'), status(404)),
  ],
  'trusted-proxy': [
    change(`trusted-proxies add cdn --networks ${SWITCH_ADDRESS}`, proxiedVisit, / 192\.0\.2\.7/),
    change('trusted-proxies remove cdn', proxiedVisit, RegExp(` ${SWITCH_ADDRESS}`)),
  ],
  'upload-account': [
    change(
      `sites upload-accounts add ${shop} guest --key-file ${UPLOAD_KEY_FILE}.pub`,
      sshLogin('sftp', SFTP_PORT, `${shop}.guest`),
      SUCCESS,
    ),
    change(`sites update ${shop} --shell`, sshLogin('ssh', SHELL_PORT, `${shop}.guest`), SUCCESS),
    change(`sites upload-accounts remove ${shop} guest`, sshLogin('sftp', SFTP_PORT, `${shop}.guest`), FAILURE),
    { command: `sites update ${shop} --no-shell` },
  ],
  database: 'Tested with database-user.',
  'database-user': [
    { command: `databases add ${shop} ${shop}_more` },
    change(
      `databases users add ${shop} ${shop}_user --databases ${shop}_more --password`,
      databaseLogin(`${shop}_more`),
      /done/,
    ),
    change(`databases users update ${shop} ${shop}_user --databases ${shop}`, databaseLogin(shop), /done/),
    change(`databases users remove ${shop} ${shop}_user`, databaseLogin(shop), /denied/),
    { command: `databases remove ${shop} ${shop}_more` },
  ],
  'dns-zone': [
    change(`dns add-record ${shop} ${domain} new A 192.0.2.7`, dnsRecord(`new.${domain}`, 'A'), /^192\.0\.2\.7/),
    change(`dns remove-record ${shop} ${domain} new A`, dnsRecord(`new.${domain}`, 'A'), /^exit 0/),
  ],
  'dns-service': [
    change('dns services update main --contact admin@hosting.example', dnsRecord(domain, 'SOA'), / admin\./),
    { command: 'dns services update main --contact hostmaster@hosting.example' },
  ],
  mailbox: [
    change(`mail mailboxes add ${shop} new@${domain} --password`, imapLogin(`new@${domain}`, PASSWORD), SUCCESS),
    change(`mail mailboxes remove ${shop} new@${domain}`, mailTo(`new@${domain}`), /RCPT failed: 5/),
  ],
  'mail-domain': 'Tested with mail-forwarder.',
  'mail-forwarder': [
    { command: 'sites add letters.example --user letters' },
    { command: 'mail domains add letters letters.example' },
    change(
      `mail forwarders add letters team@letters.example --destinations info@${domain}`,
      mailTo('team@letters.example'),
      SUCCESS,
    ),
    change('mail forwarders remove letters team@letters.example', mailTo('team@letters.example'), /RCPT failed: 5/),
    { command: 'mail domains remove letters letters.example' },
    { command: 'sites remove letters' },
  ],
  'sms-link': 'Tested with sms-route.',
  'sms-route': [
    { command: `sms links add second --smpp ${SWITCH_ADDRESS}:${SMS.providerPort} --system-id second` },
    change('sms routes add germany --to +49 --links second --order 0', smsTo(GERMAN_NUMBER), /"second"/),
    change('sms routes remove germany', smsTo(GERMAN_NUMBER), /"provider"/),
    { command: 'sms links remove second' },
  ],
  'sms-block-list': [
    change(`sms blocked add complaints ${GERMAN_NUMBER}`, smsTo(GERMAN_NUMBER), status(403)),
    change('sms blocked remove complaints', smsTo(GERMAN_NUMBER), /^accepted/),
  ],
  'sms-settings': [
    change('sms settings update --country GB', smsTo('07700900123'), /^accepted/),
    { command: 'sms settings update --country none' },
  ],
  'sms-account': [
    change(
      `sms accounts add legacy --senders SHOP --apis kannel --http-port ${OTHER_PORT}`,
      smsTo(GERMAN_NUMBER, 'legacy', OTHER_PORT),
      /^accepted/,
    ),
    change('sms accounts remove legacy', smsTo(GERMAN_NUMBER, 'legacy'), status(401)),
  ],
  address: [
    change(`addresses add ${OTHER_IP}`, ping(OTHER_IP), SUCCESS),
    change(`addresses remove ${OTHER_IP}`, ping(OTHER_IP), FAILURE),
  ],
  'virtual-service': 'Tested with real-server.',
  policy: 'Nodes get it as a part of the virtual services.',
  'real-server': [
    { command: `services add second ${OTHER_IP} --template sms-http --create-address` },
    change('servers add second --node server-2', balancedPort(9180, OTHER_IP), status(200)),
    // A request cannot show this removal, because the director keeps the address and its own SMS gateway answers.
    change('services remove second', onServer(`ipvsadm --save -n | grep -c ${OTHER_IP} || true`), /^0/),
    change(`addresses remove ${OTHER_IP}`, balancedPort(9180, OTHER_IP), FAILURE),
  ],
  'director-settings': [
    change('director-settings update --tcp-timeout 1234', onServer('ipvsadm --list --timeout'), / 1234 /),
    { command: 'director-settings update --tcp-timeout 900' },
  ],
  'mail-service': [
    change('mail services update main --host-name mx.hosting.example', mailGreeting, /220 mx\./),
    { command: 'mail services update main --host-name mail.hosting.example' },
  ],
  firewall: 'Tested with firewall-rule.',
  'firewall-rule': [
    // The setup has turned it on.
    { command: 'firewall disable' },
    { ...change('firewall enable --accept-warnings', agentPort, FAILURE), confirmation: 'firewall confirm' },
    change(`firewall rules add agents --ports tcp/${AGENT_PORT}`, agentPort, SUCCESS),
    { ...change('firewall rules remove agents', agentPort, FAILURE), confirmation: 'firewall confirm' },
    change('firewall disable', agentPort, SUCCESS),
  ],
  'mail-relay': [
    { command: `mail relays add provider --host ${SWITCH_ADDRESS} --port 2525 --encryption none` },
    change('mail relays update provider --port 2526', relayAmong([2525, 2526]), /2526/),
    { command: 'mail relays remove provider' },
  ],
  'sms-keyword': [
    change('sms keywords add hours --opt-in', smsFromPhone('hours'), /hours/),
    change('sms keywords remove hours', smsFromPhone('hours'), /no keyword/),
  ],
  'cron-job': [
    { command: `sites cron-jobs add ${shop} report --schedule @yearly --command pwd` },
    change(`sites cron-jobs update ${shop} report --command uname`, cronOutput('report'), /Linux/),
    { command: `sites cron-jobs remove ${shop} report` },
  ],
  'sms-monitor': [
    { command: `sms groups add ops --member ${GERMAN_NUMBER}` },
    { command: `sms monitors add router --host ${SWITCH_ADDRESS} --group ops --check tcp --check-port 2527` },
    change('sms monitors update router --check tcp --check-port 2528', checkedPortAmong([2527, 2528]), /2528/),
    { command: 'sms monitors remove router' },
    { command: 'sms groups remove ops' },
  ],
  'redundancy-group': [
    change(addGroup, ping(OTHER_IP), SUCCESS),
    change('redundancy-groups remove office', ping(OTHER_IP), FAILURE),
  ],
  redundancy: [
    { command: addGroup },
    change('redundancy update --virtual-mac on', arpReply(OTHER_IP), RegExp(`\\[${roleMacOf(OTHER_IP)}`, 'i')),
    change('redundancy update --virtual-mac off', arpReply(OTHER_IP), RegExp(`\\[(?!${roleMacOf(OTHER_IP)})`, 'i')),
    { command: 'redundancy-groups remove office' },
  ],
  'address-provider': [
    { command: addGroup },
    {
      ...change(
        `address-providers add other --type program --program ${PROVIDER_PROGRAM} --addresses ${OTHER_IP}`,
        routeAfterHandover('desk'),
        /follows/,
      ),
      prepare: installProviderProgram,
    },
    { command: 'address-providers remove other' },
    { command: 'redundancy-groups remove office' },
  ],
  'sms-pair': [
    change(
      `sms pairs add gateways --server-a server-1 --server-b server-2 --mode primary --address ${OTHER_IP}`,
      balancedPort(9180, OTHER_IP),
      status(200),
    ),
    change('sms pairs remove gateways', balancedPort(9180, OTHER_IP), FAILURE),
  ],
  store: [growStore],
  'database-service': [
    change('databases services update main --memory 384M', page('/buffer-pool.php'), /\n384 MiB/),
    change('databases services update main --memory 256M', page('/buffer-pool.php'), /\n256 MiB/),
  ],
  'service-domain': [
    change('service-domains add adminer --service adminer --domain db.hosting.example', adminerPage, /Open database/),
    change('service-domains remove adminer', page('/', 'db.hosting.example'), status(404)),
  ],
  'backup-schedule': [scheduleBackup, { command: 'backups schedules remove nightly' }],
  'certificate-authority': 'No node applies it.',
  plan: 'No node applies it.',
  'sms-group': 'No node applies it.',
};
