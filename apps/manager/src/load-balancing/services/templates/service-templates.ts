import { SMS_CHECK_SYSTEM_ID, SMS_PORTS } from '#libs/contracts';
import type { Protocol } from '#libs/domain';
import type { WrittenHealth } from '../health/health.schemas.js';
import type { ServiceKind } from '../service-kinds.js';

/** The fields that a template fills in. The admin provides the address and the fields listed in `asks`. */
export interface TemplateSpec {
  readonly kind?: ServiceKind;
  readonly protocol?: Protocol;
  readonly port?: number;
  readonly ports?: readonly string[];
  readonly persistence?: { readonly timeoutSeconds: number };
  readonly onePacket?: boolean;
  readonly health?: WrittenHealth;
}

export interface ServiceTemplate {
  readonly name: TemplateName;
  readonly title: string;
  /** What the template is for, and what it configures besides the port. */
  readonly description: string;
  readonly spec: TemplateSpec;
  /** The protocol and port of each service that the template creates. Empty if the admin provides them. */
  readonly services: readonly { readonly protocol: Protocol; readonly port: number }[];
  /** Fields that the admin must give besides the address. */
  readonly asks: readonly ('protocol' | 'port' | 'ports' | 'family' | 'mark')[];
}

export const TEMPLATE_NAMES = [
  'http', 'https', 'smtp', 'submission', 'imap', 'imaps', 'pop3', 'pop3s', 'dns', 'ftp', 'ssh', 'mysql', 'sms-http', 'smpp',
  'custom-port', 'port-range', 'firewall-mark', 'web', 'ftp-passive', 'ports', 'sms-smpp',
] as const; // prettier-ignore
export type TemplateName = (typeof TEMPLATE_NAMES)[number];

type Check = NonNullable<WrittenHealth['checks']>[number];
type Title = readonly [name: TemplateName, title: string, description: string];

const onPort = (
  [name, title, description]: Title,
  port: number,
  check: Check,
  more: TemplateSpec = {},
): ServiceTemplate => ({
  name,
  title,
  description,
  asks: [],
  spec: { protocol: 'tcp', port, health: { checks: [check] }, ...more },
  services: [{ protocol: 'tcp', port }],
});

/** Templates for the services that hosting servers usually run. */
export const TEMPLATES: readonly ServiceTemplate[] = [
  onPort(['http', 'HTTP', 'Websites. The check requests / and expects a status from 200 to 399.'], 80, {
    kind: 'http',
  }),
  onPort(
    ['https', 'HTTPS', 'Websites over TLS. Checked like HTTP, and a visitor stays on one server for five minutes.'],
    443,
    { kind: 'https' },
    { persistence: { timeoutSeconds: 300 } },
  ),
  onPort(['smtp', 'SMTP', 'Incoming mail. The check expects the greeting and a reply to EHLO.'], 25, { kind: 'smtp' }),
  onPort(['submission', 'Submission', 'Outgoing mail from customers, on port 587. Checked like SMTP.'], 587, {
    kind: 'smtp',
  }),
  onPort(
    ['imap', 'IMAP', 'Mailbox access. The check expects the greeting.'],
    143,
    { kind: 'imap' },
    { persistence: { timeoutSeconds: 300 } },
  ),
  onPort(
    ['imaps', 'IMAPS', 'Mailbox access over implicit TLS.'],
    993,
    { kind: 'imap', security: 'implicit' },
    { persistence: { timeoutSeconds: 300 } },
  ),
  onPort(['pop3', 'POP3', 'Mail download. The check expects the greeting.'], 110, { kind: 'pop3' }),
  onPort(['pop3s', 'POP3S', 'Mail download over TLS.'], 995, { kind: 'pop3', security: 'implicit' }),
  {
    name: 'dns',
    title: 'DNS',
    asks: [],
    description: 'Name servers. Creates one service for UDP, with one-packet scheduling, and one for TCP.',
    spec: { port: 53 },
    services: [
      { protocol: 'udp', port: 53 },
      { protocol: 'tcp', port: 53 },
    ],
  },
  onPort(
    [
      'ftp',
      'FTP',
      'File transfer with masquerading, where the kernel tracks the data connections. For other forwarding methods, use the template ftp-passive.',
    ],
    21,
    { kind: 'ftp' },
    { persistence: { timeoutSeconds: 1800 } },
  ),
  onPort(['ssh', 'SSH', 'Remote logins. The check expects the SSH version banner.'], 22, {
    kind: 'tcp',
    expect: '^SSH-',
  }),
  onPort(['mysql', 'MySQL', 'Databases. The check expects the handshake.'], 3306, { kind: 'mysql' }),
  onPort(
    [
      'sms-http',
      'SMS over HTTP',
      'The HTTP listener of the SMS gateways. The check verifies that it accepts messages.',
    ],
    9180,
    {
      kind: 'http',
      target: '/health',
    },
  ),
  onPort(
    [
      'sms-smpp',
      'SMS over SMPP',
      'The SMPP listener of the SMS gateways. The check binds and expects a reply to enquire_link.',
    ],
    SMS_PORTS.smpp,
    { kind: 'smpp', systemId: SMS_CHECK_SYSTEM_ID },
  ),
  onPort(['smpp', 'SMPP', 'Any SMPP server. Clients stay bound for hours, so only new binds are balanced.'], 2775, {
    kind: 'tcp',
  }),
  {
    name: 'custom-port',
    title: 'Custom port',
    asks: ['protocol', 'port'],
    services: [],
    description: 'Any protocol and port. TCP ports get a connect check.',
    spec: {},
  },
  {
    name: 'port-range',
    title: 'Port range',
    asks: ['protocol', 'ports'],
    services: [],
    description:
      'A separate service for each port, up to 64. For a single service with any number of ports, use the template ports.',
    spec: {},
  },
  {
    name: 'firewall-mark',
    title: 'Firewall mark',
    asks: ['family', 'mark'],
    services: [],
    description: 'Packets that your own firewall rules mark on the director. This combines any ports into one service.',
    spec: { kind: 'firewall-mark' },
  },
  {
    name: 'web',
    title: 'HTTP and HTTPS',
    asks: [],
    services: [],
    description:
      'Websites with and without TLS as one service. A visitor stays on one server for five minutes, across both ports.',
    spec: {
      kind: 'ports',
      ports: ['tcp/80', 'tcp/443'],
      persistence: { timeoutSeconds: 300 },
      health: { checks: [{ kind: 'http' }] },
    },
  },
  {
    name: 'ftp-passive',
    title: 'FTP with passive ports',
    asks: [],
    services: [],
    description:
      'File transfer with any forwarding method. It covers port 21 and the passive ports 50000 to 50999, which the servers must use (vsftpd: pasv_min_port, pasv_max_port, and pasv_address set to the virtual IP). A client stays on one server for 30 minutes, so that its data connections reach the same server.',
    spec: {
      kind: 'ports',
      ports: ['tcp/21', 'tcp/50000-50999'],
      persistence: { timeoutSeconds: 1800 },
      health: { checks: [{ kind: 'ftp' }] },
    },
  },
  {
    name: 'ports',
    title: 'Several ports',
    asks: ['ports'],
    services: [],
    description:
      'Any ports, port ranges and virtual IPs as one service. Without persistence, the connections of one client may go to different servers.',
    spec: { kind: 'ports' },
  },
];

/** Presets for the persistence timeout. */
export const PERSISTENCE_PRESETS = [
  { seconds: 0, title: 'Off', description: 'Each connection goes where the scheduler sends it.' },
  { seconds: 300, title: '5 minutes', description: 'Good for shops and logins.' },
  { seconds: 1800, title: '30 minutes', description: 'For sessions with long pauses.' },
  { seconds: 3600, title: '1 hour', description: 'For long sessions. Clients are spread less evenly.' },
] as const;
