import { fitBufferPool, readNodeMegabytes } from './buffer-pool.js';
import { countMaxConnections, LOGIN_SECONDS } from './connection-budget.js';

/** All sites share this count, so it is the highest possible, and only their memory limits them. */
export const PREPARED_MAX = 2 ** 32 - 1;

export interface ServerSettings {
  /** The service's own directory. */
  readonly directory: string;
  readonly port: number;
  readonly memoryMegabytes: number;
  readonly clientAddresses?: readonly string[];
  /** The size of the disk with the data. If absent, temporary tables have no limit. */
  readonly diskMegabytes?: number;
  /** If absent, the server listens on all addresses, so that it can receive the address of a writer role later. */
  readonly listenAddress?: string | undefined;
}

/** Renders the whole configuration of a MariaDB server. It is the same for a single server and for a pair. */
export function renderServerConfig(settings: ServerSettings): string {
  const { directory, port, memoryMegabytes, clientAddresses = [], diskMegabytes, listenAddress } = settings;
  const temporaryMax = diskMegabytes === undefined ? '' : `:max:${Math.max(64, Math.floor(diskMegabytes / 10))}M`;
  return `# Written by directorate-agent at each start; what is changed here is overwritten.
[mysqld]
user = mysql
datadir = ${directory}/data
tmpdir = ${directory}/run
socket = ${directory}/run/mysqld.sock
pid_file = ${directory}/run/mysqld.pid
port = ${port}
${listenAddress === undefined ? '' : `bind_address = ${listenAddress}`}
skip_name_resolve
character_set_server = utf8mb4
# MariaDB 11.8 has other defaults. With them, new tables could not be joined with older ones on text, and transactions
# would fail with error 1020, which applications do not expect.
collation_server = utf8mb4_general_ci
loose_character_set_collations = ""
loose_innodb_snapshot_isolation = 0
max_allowed_packet = 256M
max_connections = ${countMaxConnections(clientAddresses)}
connect_timeout = ${LOGIN_SECONDS}
max_prepared_stmt_count = ${PREPARED_MAX}
open_files_limit = 65536
innodb_buffer_pool_size = ${fitBufferPool(memoryMegabytes)}M
# Versions that know this setting cannot grow the buffer pool beyond it without a restart.
loose_innodb_buffer_pool_size_max = ${readNodeMegabytes()}M
# Otherwise every failed login and dropped connection of a site adds a line to the log.
log_warnings = 1

# Sites do not trust each other, and they all connect from the same addresses.
local_infile = 0
secure_file_priv = ${directory}/run
automatic_sp_privileges = 0
max_connect_errors = 4294967295
# This file holds the sites' temporary tables. It counts against no quota, and shrinks only at a restart.
innodb_temp_data_file_path = ibtmp1:12M:autoextend${temporaryMax}

# Only InnoDB survives a power cut. Without NO_ENGINE_SUBSTITUTION, tables of other engines are converted.
enforce_storage_engine = InnoDB
sql_mode = STRICT_TRANS_TABLES,ERROR_FOR_DIVISION_BY_ZERO,NO_AUTO_CREATE_USER
# Otherwise InnoDB refuses a converted table for options that only its former engine has.
innodb_strict_mode = 0
innodb_flush_log_at_trx_commit = 1
sync_binlog = 1

# The agent decides after each start whether the server writes or replicates.
read_only = 1
skip_slave_start
log_bin = bin
relay_log = relay
max_binlog_size = 128M
binlog_format = ROW
log_slave_updates = 1
log_bin_trust_function_creators = 1
gtid_strict_mode = 1
slave_parallel_threads = 8
slave_net_timeout = 4
rpl_semi_sync_slave_kill_conn_timeout = 1
# The server never stops waiting for its standby without the agent, which first records that in the arbiter.
rpl_semi_sync_master_wait_point = AFTER_SYNC
rpl_semi_sync_master_wait_no_slave = 1
rpl_semi_sync_master_timeout = 4294967295
`;
}
