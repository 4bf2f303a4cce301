import { join } from 'node:path';

/** The mode in which the pair's PostgreSQL currently runs on this node. */
export type Duty =
  /** The server confirms no commits. */
  | { readonly kind: 'fenced' }
  /** Commits wait for the standby with this name, or for no standby if it is null. */
  | { readonly kind: 'primary'; readonly standby: string | null }
  | { readonly kind: 'standby'; readonly source: string; readonly name: string }
  | { readonly kind: 'alone' };

export interface DatabasePlace {
  /** The directory that contains everything PostgreSQL reads and writes. */
  readonly dir: string;
  readonly listenAddress: string;
  readonly port: number;
}

/** The name of the manager's PostgreSQL role and of its database. */
export const MANAGER = 'directorate';

/** The partner node, which is identified by the name in its node certificate. */
export interface Source {
  readonly serverName: string;
  readonly addresses: readonly string[];
}

/** Builds a libpq connection string that tries each address in turn, with timeouts so that none hangs forever. */
export function connectionTo({ serverName, addresses }: Source, { dir, port }: DatabasePlace): string {
  return [
    `host=${addresses.map(() => serverName).join(',')} hostaddr=${addresses.join(',')} port=${port}`,
    `user=replicator sslmode=verify-full sslrootcert='${join(dir, 'ca.pem')}'`,
    `sslcert='${join(dir, 'node.pem')}' sslkey='${join(dir, 'node.pem')}'`,
    'connect_timeout=3 keepalives_idle=5 keepalives_interval=2 tcp_user_timeout=15000',
  ].join(' ');
}

function awaitedBy(duty: Duty): string {
  if (duty.kind === 'alone') return '';
  // A promoted standby also confirms no commits until the arbiter has recorded it as the primary.
  return duty.kind === 'primary' ? (duty.standby ?? '') : 'nobody';
}

/** Renders postgresql.conf. A reload is enough to change from one mode (`Duty`) to another. */
export function settingsText(
  duty: Duty,
  { dir, listenAddress, port }: DatabasePlace,
  newestVersion: number | null,
): string {
  const settings = {
    data_directory: join(dir, 'data'),
    hba_file: join(dir, 'hba.conf'),
    ident_file: join(dir, 'ident.conf'),
    listen_addresses: listenAddress,
    port: String(port),
    unix_socket_directories: join(dir, 'run'),
    ssl: 'on',
    ssl_ca_file: join(dir, 'ca.pem'),
    ssl_cert_file: join(dir, 'node.pem'),
    ssl_key_file: join(dir, 'node.pem'),
    logging_collector: 'on',
    log_directory: join(dir, 'log'),
    log_filename: '%a.log',
    // Statements are never logged, because they may contain keys.
    log_truncate_on_rotation: 'on',
    log_min_error_statement: 'panic',
    timezone: 'UTC',
    // No replication slot: a standby that stays down must not fill the disk. It is cloned again instead.
    wal_keep_size: '256MB',
    wal_sender_timeout: '5s',
    wal_receiver_timeout: '5s',
    wal_receiver_status_interval: '1s',
    wal_retrieve_retry_interval: '1s',
    // Without this, the nightly backup on a standby is cancelled if it takes more than 30 s.
    hot_standby_feedback: 'on',
    synchronous_standby_names: awaitedBy(duty),
    primary_conninfo: duty.kind === 'standby' ? `${duty.source} application_name=${duty.name}` : '',
    'directorate.duty': duty.kind,
    // The partner reads this before it moves the data to another major version.
    'directorate.newest_version': String(newestVersion ?? ''),
  };
  return Object.entries(settings)
    .map(([name, value]) => `${name} = '${value.replaceAll("'", "''")}'\n`)
    .join('');
}

/**
 * Renders pg_hba.conf. Only the manager's Unix group can reach the socket. A former partner may still connect to
 * template1, to learn that the pair has ended.
 */
export const accessText = ({ kind }: Duty): string => `local all postgres peer
local ${MANAGER} ${MANAGER} trust
hostssl ${kind === 'alone' ? 'template1' : 'template1,postgres,replication'} replicator all cert map=partner
`;
