import { makeCertificatePair } from '../../harness/certificate-pair.js';

/** What the walk through the fields cannot derive from the OpenAPI document. */
export interface SpecialField {
  /** Values to try instead of the generated ones. `@NAME` stands for the id of a node. */
  readonly values?: readonly unknown[];
  /** The name of the sample object to test the field on, if its kind's default sample cannot have this field. */
  readonly sample?: string;
  /** Fields that the API accepts only together with this one. */
  readonly along?: Readonly<Record<string, unknown>>;
  /** Fields of the response that the manager derives from this one. */
  readonly derived?: readonly string[];
  /** The field can never change, so the API must refuse another value. */
  readonly isFixed?: boolean;
  /** Why `apply` cannot see or take back a change of this field. */
  readonly unexported?: string;
  /** Why an undo keeps the new value. It must say so. */
  readonly keptByUndo?: string;
  /** Why the walk leaves the field out. */
  readonly untried?: string;
}

type SpecialFields = Readonly<Record<string, SpecialField>>;

/** Values that a request replaces whole, so a client sends their other fields too. */
export const WHOLE_VALUES: ReadonlySet<string> = new Set(['health', 'pool', 'persistence', 'tunnel']);

const NEEDS_SECRET = 'The secret must be given again with it, and an export has none.';
const NO_WAY_BACK = 'A database service cannot go back to the time before it had an address.';
const NEEDS_SERVER = 'It needs all other fields, and a server.';
const MAIL_SERVER = { host: 'smtp.example', from: 'alarms@hosting.example' };
const DELETES_BACKUPS = 'A shorter time would delete backups.';
const SECRET = 'a secret for this test';
const PAIR = makeCertificatePair(30, ['blog.example', 'www.blog.example']);
const SSH_KEY = 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIIk+QSjuu+Ue87q/fwHEbX9Fv+mOQYoEXRRTzYZfJoTI';

const FIXED: SpecialField = { isFixed: true };
const one = (value: unknown, more: SpecialField = {}): SpecialField => ({ values: [value], ...more });

const fixed = (...names: string[]): SpecialFields => Object.fromEntries(names.map((name) => [`spec.${name}`, FIXED]));

/** Fields that are set all at once. Each is tried together with the others. */
const together = (prefix: string, values: Readonly<Record<string, unknown>>, more: SpecialField = {}) => {
  const along = Object.fromEntries(Object.entries(values).map(([name, value]) => [`${prefix}.${name}`, value]));
  const special = { along: { ...along, ...more.along }, derived: [prefix, ...(more.derived ?? [])] };
  return Object.fromEntries(Object.entries(along).map(([name, value]) => [name, one(value, { ...more, ...special })]));
};

const BALANCING: SpecialFields = {
  'spec.schedulerFlags': one(['sh-port']),
  'spec.persistence.engine': { untried: 'The engine sip needs UDP.' },
  'spec.health.checks': one([{ kind: 'http', target: '/up' }]),
  'spec.pool.sorryServers': one([{ address: '198.51.100.99', port: 5060, forwardingMethod: 'direct-routing' }]),
  ...together('spec.pool.watermarks', { lowPercent: 30, highPercent: 60 }, { along: { 'spec.pool.quorum': null } }),
};

const DIRECTOR_SETTINGS: SpecialFields = {
  'spec.sync': one([{ state: 'master', interface: 'eth0' }]),
  'spec.kernel': one({ expire_nodest_conn: '0' }),
};

/** By subject and field. The subject `*` stands for all. */
export const SPECIAL_FIELDS: Readonly<Record<string, SpecialFields>> = {
  '*': {
    name: { unexported: 'A document finds its object by the name.' },
    tags: one(['stage:live']),
  },
  address: {
    'spec.publicAddress': one('203.0.113.83'),
    'spec.pairedWith': one('198.51.100.83', { sample: '2001:db8::80' }),
    'spec.preferredDirectorId': one('@director-2'),
    'spec.nodeId': one('@web-1', FIXED),
  },
  'address-provider': {
    'spec.type': one('hetzner-robot', {
      along: { 'spec.login': 'robot', 'spec.secret': SECRET },
      derived: ['spec.program'],
      unexported: NEEDS_SECRET,
    }),
    'spec.login': { untried: 'It is set together with the type.' },
    'spec.endpoint': { untried: 'It applies only to types that call a provider.' },
    'spec.program': one('move-ip-2', { along: { 'spec.secret': SECRET }, unexported: NEEDS_SECRET }),
  },
  policy: BALANCING,
  'director-settings': DIRECTOR_SETTINGS,
  'settings of one director': {
    ...DIRECTOR_SETTINGS,
    ...fixed('isBalancingStopped', 'failover.isEnabled', 'failover.routerId', 'failover.advertMilliseconds'),
    ...fixed('failover.transport', 'failover.usesVirtualMac', 'failover.checksRouter'),
  },
  'virtual-service': {
    ...BALANCING,
    'spec.scheduler': { sample: 'inheriting', derived: ['spec.overrides'] },
    'spec.onePacket': { sample: 'names' },
    'spec.policy': one('full', {
      sample: 'inheriting',
      derived: ['spec.scheduler', 'spec.persistence', 'spec.health', 'spec.pool'],
    }),
    'spec.overrides': one(['scheduler', 'health', 'pool'], { derived: ['spec.persistence'] }),
    'spec.directorIds': one(['@director-1']),
    ...fixed('kind', 'protocol', 'port', 'family', 'mark'),
    'spec.address': one('198.51.100.83', FIXED),
    'spec.addresses': one(['198.51.100.82', '198.51.100.83'], { sample: 'ranges' }),
    createAddress: one(true, {
      sample: 'ranges',
      along: { 'spec.addresses': ['198.51.100.98'] },
      derived: ['spec.address'],
    }),
    'spec.ports': one(['tcp/7000-7010'], { sample: 'ranges' }),
  },
  'real-server': {
    'spec.forwardingMethod': { derived: ['spec.tunnel', 'spec.checkPath'] },
    'spec.tunnel.type': {
      sample: 'full/198.51.100.28:5060',
      values: ['ipip'],
      along: { 'spec.tunnel.port': 0 },
      derived: ['spec.tunnel.checksum'],
    },
    'spec.tunnel.port': { sample: 'full/198.51.100.28:5060' },
    'spec.tunnel.checksum': { sample: 'full/198.51.100.28:5060' },
  },
  site: {
    'spec.account': { values: ['other', null], derived: ['spec.limits'] },
    'spec.store': one('spare', FIXED),
    'spec.virtualIp': one('198.51.100.83'),
    createAddress: one(true, { along: { 'spec.virtualIp': '198.51.100.99' } }),
    'spec.domains': one(['blog.example', 'news.example']),
    'spec.requestSettings.canonicalHost': one('www.blog.example'),
    ...together('spec.certificate', { ...PAIR, redirect: true }),
  },
  'certificate-authority': { 'spec.trustedRoots': one(PAIR.chain) },
  store: {
    ...fixed('kind', 'device', 'path', 'fsid'),
    'spec.nodeId': one('@web-1', FIXED),
    'spec.sizeBytes': one(20 * 2 ** 30, { keptByUndo: 'A store cannot shrink.' }),
    'spec.servers': one(['198.51.100.200', '198.51.100.201'], { sample: 'outside' }),
    'spec.quotaPath': { sample: 'outside' },
    'spec.nfsVersion': { sample: 'outside' },
    'spec.isDefault': one(true),
    ...together(
      'spec.replica',
      { nodeId: '@web-1', address: '198.51.100.61', linkAddress: null, device: null },
      { untried: 'It needs the reports of real agents.' },
    ),
  },
  'database-service': {
    'spec.nodeId': one('@web-2', FIXED),
    'spec.port': FIXED,
    'spec.standbyNodeId': { untried: NO_WAY_BACK },
    'spec.address': { untried: NO_WAY_BACK },
    'spec.acceptsDataLoss': { untried: 'It is an order for the next change, and not a setting.' },
    'spec.external.host': one('198.51.100.71', {
      sample: 'outside',
      along: { 'spec.external.user': 'root', 'spec.external.password': SECRET },
      unexported: NEEDS_SECRET,
    }),
    'spec.external.user': one('other', { sample: 'outside', along: { 'spec.external.host': '198.51.100.70' } }),
    'spec.external.password': {
      sample: 'outside',
      along: { 'spec.external.host': '198.51.100.70', 'spec.external.user': 'root' },
    },
  },
  account: {
    'spec.plan': one('large'),
    'spec.suspendReason': one('Invoice 1042 is overdue.', { along: { 'spec.state': 'suspended' } }),
  },
  'upload-account': { 'spec.publicKeys': one([SSH_KEY]) },
  database: { name: FIXED, 'spec.service': one('outside', FIXED) },
  'cron-job': { 'spec.timeZone': one('Asia/Tokyo') },
  'dns-service': { 'spec.addresses': one(['198.51.100.53', '198.51.100.83']) },
  'dns-zone': {
    'spec.domain': FIXED,
    'spec.zoneFile': one('ftp 300 IN A 198.51.100.9', { derived: ['spec.records'] }),
    'spec.skipFaultyLines': { untried: 'It is an option of zoneFile, and not a setting.' },
  },
  'backup-schedule': {
    'spec.keptDays': { values: [15, 28], keptByUndo: DELETES_BACKUPS },
    'spec.keptWeeks': { keptByUndo: DELETES_BACKUPS },
    'spec.keptMonths': { keptByUndo: DELETES_BACKUPS },
  },
  'mail-relay': {
    'spec.login': one('other'),
    'spec.host': one('smtp2.example', { along: { 'spec.password': SECRET }, unexported: NEEDS_SECRET }),
    'spec.sender': { untried: 'It applies only to a cluster without a mail service.' },
  },
  'mail-service': { 'spec.store': one('spare') },
  'mail-domain': { name: FIXED, 'spec.blockedAddresses': one(['former@blog.example']) },
  mailbox: { name: FIXED },
  'mail-forwarder': { name: FIXED },
  'sms-settings': {
    ...together('spec.mail', { host: 'smtp.example', port: 25, from: 'sms@hosting.example' }),
    ...together('spec.certificate', PAIR),
  },
  'sms-account': {
    'spec.networks': one(['198.51.100.0/24']),
    'spec.callbackHosts': one(['shop.example']),
    'spec.compatibleApis': one(['kannel']),
    'spec.alphabet': one('gsm-packed'),
    'spec.allowsShortCodes': one(true),
    ...together('spec.callback', { url: 'https://shop.example/receipts', secret: SECRET }),
  },
  'sms-link': {
    'spec.nodeIds': one(['@sms-1']),
    'spec.heldBy': one('@sms-1'),
    'spec.country': one('DE'),
    'spec.transport.host': one('198.51.100.2', {
      along: { 'spec.transport.password': 'other' },
      unexported: NEEDS_SECRET,
    }),
    'spec.transport.password': one('other'),
    'spec.transport.receipts.replyPartFields': one(['ref', 'total', 'part']),
    'spec.transport.refusedStatuses': one([11]),
    'spec.transport.parameters': one([{ tag: 0x1400, hex: '01' }]),
    'spec.transport.url': one('https://sms.example/v2/send'),
    'spec.transport.body': one('{"number": "{to}", "text": "{text}"}'),
    'spec.transport.headers': one([{ name: 'X-Client', value: 'hosting' }]),
    'spec.transport.idPointer': one('/message/id'),
    'spec.transport.receiptKey': one('fedcba9876543210'),
    'spec.transport.receipts.delivered': one(['done']),
    'spec.transport.receipts.failed': one(['lost']),
    'spec.transport.receipts.expired': one(['late']),
    ...together('spec.transport.answer', {
      stateField: '/state',
      statePattern: null,
      idPattern: null,
      accepted: ['ok'],
      retry: ['busy'],
      refused: ['no'],
    }),
    'spec.transport.devices': one([{ path: '/dev/ttyUSB1' }]),
  },
  'sms-route': {
    'spec.senders': one(['SHOP']),
    'spec.accounts': one(['shop']),
    'spec.prefixes': one(['44']),
    'spec.links': one([{ link: 'spare' }]),
  },
  'sms-keyword': { 'spec.numbers': one(['447700900001']), 'spec.action': one({ kind: 'opt-out', text: 'Done.' }) },
  'sms-block-list': {
    'spec.added': { derived: ['spec.entries'] },
    'spec.file': { derived: ['spec.entries'] },
    'spec.removed': one(['447700900666'], { derived: ['spec.entries'] }),
  },
  'sms-monitor': {
    'spec.group': one('owners'),
    'spec.sender': one('Watch'),
    'spec.checks': one([{ kind: 'tcp', port: 23 }]),
  },
  redundancy: {
    ...together('spec.drill', { weekday: 'monday', hourUtc: 3 }),
    ...together('spec.tieBreaker', { routerAddress: '198.51.100.254', acceptsSplitBrain: true }),
    'spec.usesVirtualMac': one(true),
    'spec.checksRouter': one(true),
    'spec.movableAddresses': one(['198.51.100.83']),
  },
  'redundancy-group': {
    'spec.identities': one([{ name: 'mail', nodeId: '@mail-1', addresses: ['198.51.100.25'], priority: 50 }]),
    'spec.standbyIds': one(['@spare-1', '@spare-2']),
  },
  'sms-pair': {
    'spec.nodeAId': one('@sms-3'),
    'spec.nodeBId': one('@sms-3'),
    'spec.mode': { along: { 'spec.address': '198.51.100.45' } },
    'spec.address': { untried: 'It is set together with the mode.' },
  },
  'firewall-rule': { 'spec.ports': one(['tcp/9101']) },
  firewall: { 'spec.enabled': { untried: 'Only real agents can confirm it.' } },
  user: {
    password: { untried: 'It is no setting that a response shows.' },
    'spec.account': { untried: 'A user who leaves an account again needs a new password.' },
  },
  'user sources': {
    'spec.ldap.enabled': { untried: NEEDS_SERVER },
    'spec.ldap.servers': one(['ldaps://ldap.example']),
    'spec.ldap.ca': one(PAIR.chain),
    'spec.oidc.enabled': { untried: NEEDS_SERVER },
    'spec.oidc.issuer': one('https://login.example'),
    'spec.oidc.ca': one(PAIR.chain),
  },
  notification: {
    'spec.muteMinutes': { untried: 'It is an order that sets the status, and not a setting.' },
    'spec.emails': one(['admin@hosting.example'], { along: { 'spec.mail': MAIL_SERVER }, derived: ['spec.mail'] }),
    ...together('spec.mail', {
      ...MAIL_SERVER,
      port: 465,
      tls: 'implicit',
      ca: PAIR.chain,
      userName: 'alarms',
      password: SECRET,
    }),
    ...together('spec.provider', {
      url: 'https://sms.example/send',
      body: '{to} {text}',
      headers: ['X-Key: {secret}'],
      secret: SECRET,
    }),
    ...together('spec.snmp', { receivers: ['198.51.100.9'], oid: '1.3.6.1.4.1.8072', community: SECRET, inform: true }),
    ...together('spec.escalation', { afterMinutes: 10, emails: [], phones: ['+447700900300'] }),
  },
};
