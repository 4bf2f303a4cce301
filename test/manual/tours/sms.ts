import { firstOf, PASSWORD, type Tour } from '../fixture.js';
import { CERTIFICATE, KEY, OUTSIDE, startServer } from '../outside.js';

/** SMPP allows passwords of at most eight characters. */
const PROVIDER = { 'directorate sms links add provider': { stdin: 'secret\n' } };
const ALARM = { fill: { ID: firstOf('alarms list') }, isRepeated: true };
const WEBHOOK_RECEIVER = `node -e 'https
  .createServer({ cert: fs.readFileSync("${CERTIFICATE}"), key: fs.readFileSync("${KEY}") }, (_, response) => response.end())
  .listen(443)'`;

export const SMS: Tour = {
  name: 'sms',
  network: '10.0.0',
  hosts: { 'lb-1': ['director'], 'node-1': ['app-server'], 'sms-1': ['sms'], 'sms-2': ['sms'] },
  bundledAgents: ['node-1', 'sms-1', 'sms-2'],
  pages: [
    {
      page: 'sms.md',
      sections: [
        'Send your first message',
        'Send from an application',
        'Balance the gateways',
        'Enable TLS',
        'Receive messages',
        'Block numbers',
      ],
      before: `printf 'number\\n+447700900123\\n' >export.csv; cp ${CERTIFICATE} fullchain.pem; cp ${KEY} privkey.pem`,
      steps: {
        ...PROVIDER,
        // The guide accepts a gateway's own address, and adds the virtual IP only later.
        'curl ': {
          before: (hosts) => hosts.mustRun(hosts.manager, `echo ${hosts.addressOf('node-1')} >gateway`),
          fill: { '10.0.0.50': 'cat gateway', secret: `echo ${PASSWORD}` },
          shows: /"id":/,
        },
        'directorate sms messages send': { isRepeated: true },
        'directorate sms messages list': { isRepeated: true, shows: /\bdelivered\b/ },
      },
    },
    {
      page: 'sms.md',
      sections: ['Campaigns', 'Watch a host'],
      before: `printf 'Phone,Order\\n+447700900125,17\\n' >orders.csv`,
    },
    { page: 'sms-reference.md' },
    {
      page: 'sms-links.md',
      before: 'directorate sms routes remove all; directorate sms links remove provider',
      steps: {
        ...PROVIDER,
        'directorate sms links add spare': {
          before: 'directorate sms routes remove germany; directorate sms links remove spare',
        },
        // The examples before this one are for other providers, so the link starts again without their settings.
        'directorate sms links update spare --id-pointer /sid': {
          before: `directorate sms links remove spare
            directorate sms links add spare --http https://sms.spare.example/send --body 'to={to}&text={text}'`,
        },
      },
    },
    { page: 'sms.md', sections: ['Two locations'] },
    {
      // The providers and the modems of the pages above do not exist, so there are alarms.
      page: 'monitoring.md',
      sections: ['Alarms', 'Notifications', 'SNMP', 'Repeat, escalate and mute'],
      before: (hosts) => hosts.mustRun(OUTSIDE, startServer(25, 'aiosmtpd --nosetuid --listen 0.0.0.0:25')),
      steps: {
        'directorate alarms show': ALARM,
        'directorate alarms acknowledge': ALARM,
        'directorate alarms notification test': { before: 'directorate sms routes update all --links trial' },
      },
    },
    {
      page: 'monitoring.md',
      sections: ['Events', 'Webhooks'],
      before: (hosts) => hosts.mustRun(OUTSIDE, startServer(443, WEBHOOK_RECEIVER)),
      steps: {
        'directorate events follow': { isEndless: true },
        'directorate operations follow': { fill: { ID: firstOf('operations list') } },
        'directorate webhooks replay': {
          before: 'for link in provider sims; do directorate sms links remove $link; done',
          fill: { 'DELIVERY-ID': `directorate webhooks deliveries chat | awk '/ alarm-/ && !n++ { print $1 }'` },
          isRepeated: true,
        },
      },
    },
  ],
};
