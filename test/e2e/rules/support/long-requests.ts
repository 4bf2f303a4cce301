import type { CommandType } from '#libs/contracts';
import { BACKUP, type Customer, SOURCE } from './shared-hosting.js';

/** A request that makes a node work on the data of a site. */
export interface WorkRequest {
  readonly title: string;
  /** The commands that it sends together. */
  readonly types: readonly CommandType[];
  readonly post: (customer: Customer) => [path: string, body: object];
  /** For how many sites a node does this at a time, if not one. */
  readonly atOnce?: number;
  readonly isForOwners?: boolean;
}

export const REQUESTS: readonly WorkRequest[] = [
  { title: 'a backup', types: ['backup.create'], post: ({ path }) => [`${path}/backups`, {}], isForOwners: true },
  {
    title: 'a restore of mail',
    types: ['backup.restore'],
    post: ({ path }) => [`${path}/backups/restore`, { backup: BACKUP, files: false, databases: [], mail: true }],
    isForOwners: true,
  },
  { title: 'a dump', types: ['database.dump'], post: ({ databasePath }) => [`${databasePath}/dump`, {}] },
  {
    title: 'the import of a dump',
    types: ['database.import'],
    post: ({ databasePath }) => [`${databasePath}/import`, { file: 'dump.sql' }],
  },
  {
    title: "a customer's dump",
    types: ['database.site-dump'],
    post: ({ databasePath }) => [`${databasePath}/site-dumps`, {}],
    isForOwners: true,
  },
  {
    title: "a customer's import",
    types: ['database.guard-import', 'database.site-dump'],
    post: ({ databasePath }) => [`${databasePath}/site-dumps/import`, { file: 'dump.sql' }],
    isForOwners: true,
  },
  { title: 'an import of pages', types: ['site.import'], post: ({ path }) => [`${path}/import`, { source: SOURCE }] },
  {
    title: 'an import of databases from cPanel',
    types: ['cpanel.import'],
    post: ({ path }) => [`${path}/import/cpanel`, { source: SOURCE }],
  },
  {
    title: 'an installation of WordPress',
    types: ['wordpress.install'],
    post: ({ path, database }) => [
      `${path}/wordpress`,
      {
        source: SOURCE,
        database,
        databasePassword: 'a password of a database',
        adminEmail: 'owner@shop.example',
        adminPassword: 'a password of an admin',
      },
    ],
  },
  {
    title: 'an import of mail by IMAP',
    types: ['mail.fetch-imap'],
    post: ({ path, name }) => [`${path}/import/imap`, { host: 'imap.example', list: `info@${name}.example,secret` }],
    atOnce: 2,
  },
  {
    title: 'an import of mail from cPanel',
    types: ['mail.import-cpanel'],
    post: ({ path }) => [`${path}/import/mail`, { source: SOURCE }],
    atOnce: 2,
  },
];

/** The commands that need no entry in `REQUESTS`, under the reason. */
const OTHER_COMMANDS_BY_REASON: Readonly<Record<string, readonly CommandType[]>> = {
  'The manager drives these steps, lets them wait for each other, and can resume them.': [
    'account.copy-files',
    'account.discard',
    'account.fetch',
    'account.fetch-part',
    'account.publish',
    'account.unpack',
    'backup.restore-step',
  ],
  'They work on all sites of a node, so a second request asks for what is already under way.': [
    'backup.run',
    'backup.verify',
  ],
  'The agent runs any number of them, and runs them again after an interruption.': [
    'account.read-site',
    'addresses.ask',
    'backup.browse',
    'backup.list',
    'backup.status',
    'cpanel.examine',
    'htaccess.examine',
    'import.examine',
    'mail.erase-mailbox',
    'mail.examine-cpanel',
    'mail.measure-mailboxes',
    'mail.test',
  ],
  'They concern the cluster or a node, and not the data of a site.': [
    'arbiter.vote-alone',
    'backup.change-credentials',
    'backup.test',
    'certificate.install',
    'diagnosis.collect',
    'director.hand-over',
    'fence.test',
    'filer.examine',
    'firewall.admit',
    'firewall.examine',
    'health.probe',
    'health.trial',
    'identity-data.accept',
    'identity-data.sync',
    'ipvs.connections',
    'ipvs.zero',
    'machine-state.apply',
    'mail.change-queue',
    'mail.lift-block',
    'mail.list-blocks',
    'mail.list-queue',
    'mail.trace',
    'manager-pair.examine',
    'manager.moved',
    'network.change',
    'network.confirm',
    'network.undo',
    'node.leave',
    'node.reboot',
    'node.upgrade',
    'packages.install',
    'service.control',
  ],
};

export const OTHER_COMMANDS: readonly CommandType[] = Object.values(OTHER_COMMANDS_BY_REASON).flat();

const SAME_NODE = 'The node itself is joining, leaving or being recovered.';
const SAME_IMPORT = 'A step of the same import is still running.';
const WATCHED = 'A test takes seconds, and its user waits for the answer.';

/** The routes that can answer `node-busy`, with the reason why they do not queue the request. */
export const BUSY_ROUTES: Readonly<Record<string, string>> = {
  '/account-imports': SAME_IMPORT,
  '/account-imports/{id}': SAME_IMPORT,
  '/check-trials': WATCHED,
  '/sites/{id}/proof': WATCHED,
  '/nodes': SAME_NODE,
  '/nodes/{id}': SAME_NODE,
  '/nodes/{id}/maintenance': SAME_NODE,
  '/nodes/{id}/recovery': SAME_NODE,
};
