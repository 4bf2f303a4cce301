import { firstOf, PASSWORD, type Tour, VERIFY_SITE } from '../fixture.js';

const REVISION = `directorate revisions list | awk 'NR == 2 { print $1 }'`;
const FORMER_REVISION = `echo $(( $(${REVISION}) - 1 ))`;
const startWebServer = (host: string): string =>
  `ip netns exec balancing-${host} node -e 'http.createServer((_, response) => response.end()).listen(80)' &>/dev/null &`;

export const BALANCING: Tour = {
  name: 'balancing',
  network: '192.0.2',
  hosts: { 'lb-1': ['director'], 'node-1': ['app-server'], 'node-2': ['app-server'] },
  pages: [
    {
      page: 'services.md',
      sections: [
        'Add a service',
        'Forwarding methods',
        'Several ports and addresses as one service',
        'Policies and templates',
        'Idle connections',
      ],
    },
    { page: 'services.md', sections: ['Pools'] },
    { page: 'maintenance.md' },
    { page: 'monitoring.md', sections: ['Statistics', 'Prometheus'] },
    {
      page: 'changes.md',
      sections: ['Confirm or roll back', 'Undo and restore', 'Change sets'],
      before: 'directorate services remove site --wait; directorate addresses remove 192.0.2.81 --wait',
      steps: {
        'directorate revisions confirm': { fill: { 42: REVISION } },
        'directorate revisions compare': { fill: { '41 42': `echo $(${FORMER_REVISION}) $(${REVISION})` } },
        'directorate revisions undo': { fill: { 42: REVISION } },
        'directorate revisions restore': { fill: { 41: FORMER_REVISION } },
        'directorate change-sets a': { fill: { ID: firstOf('change-sets list') } },
      },
    },
    {
      page: 'changes.md',
      sections: ['Configuration as code', 'Delete objects'],
      steps: { 'directorate apply -f cluster/': { before: 'mkdir cluster; cp cluster.yaml cluster' } },
    },
    {
      page: 'services.md',
      sections: ['Health checks'],
      steps: {
        'directorate services update': { before: ['node-1', 'node-2'].map(startWebServer).join('\n') },
        'directorate services try-check': { isRepeated: true },
      },
    },
    {
      page: 'importing.md',
      before: `mkdir -p /etc/keepalived /etc/ha.d
        printf 'virtual_server 192.0.2.90 80 {\\n lb_algo rr\\n lb_kind DR\\n protocol TCP\\n real_server 192.0.2.9 80 {\\n }\\n}\\n' >/etc/keepalived/keepalived.conf
        printf 'virtual=192.0.2.90:80\\n\\treal=192.0.2.9:80 gate\\n\\tprotocol=tcp\\n' >/etc/ha.d/ldirectord.cf
        printf -- '-A -t 192.0.2.90:80 -s rr\\n-a -t 192.0.2.90:80 -r 192.0.2.9:80 -g -w 1\\n' >saved.txt`,
      steps: {
        'directorate import show': { fill: { ID: firstOf('import list') } },
        'directorate import adopt': { fill: { ID: firstOf('import list') } },
      },
    },
  ],
};

export const OPERATION: Tour = {
  name: 'operation',
  network: '192.0.2',
  hosts: { 'lb-1': [], 'node-1': [], 'node-2': [] },
  pages: [
    {
      page: 'user-guide.md',
      steps: {
        'directorate --url': { stdin: 'ONE-TIME-PASSWORD\n' },
        'directorate password': { stdin: `ONE-TIME-PASSWORD\n${PASSWORD}\n` },
        'directorate-agent setup': { on: 'lb-1' },
        'directorate events follow': { isEndless: true },
        'echo ': { on: 'node-1', isRepeated: true },
        ...VERIFY_SITE,
      },
    },
    { page: 'access.md' },
    { page: 'php.md', sections: ['PHP settings', 'Document root'] },
    { page: 'mail.md', sections: ['Send through a relay', 'The limit', 'Port 25'] },
    { page: 'uploads.md', before: `ssh-keygen -q -t ed25519 -N '' -f id_ed25519`, steps: VERIFY_SITE },
    {
      page: 'files.md',
      before: 'echo Open soon >soon.html',
      steps: { 'directorate files list': { shows: /soon\.html/ } },
    },
    { page: 'shell.md' },
    { page: 'troubleshooting.md', steps: VERIFY_SITE },
    { page: 'public-addresses.md', sections: ['Behind 1:1 NAT', 'Trusted proxies'] },
    {
      page: 'sites.md',
      sections: ['Logs and traffic'],
      steps: { 'directorate sites logs shop --log php --follow': { isEndless: true } },
    },
    {
      page: 'sites.md',
      sections: ['Cron jobs'],
      before: `echo '<?php echo 1;' >/srv/exported-stores/main/shop/html/wp-cron.php`,
      steps: { 'directorate sites cron-jobs run ': { isRepeated: true } },
    },
    {
      page: 'https.md',
      steps: { 'directorate certificate-authorities add zerossl': { stdin: `${'A'.repeat(43)}\n` } },
    },
  ],
};
