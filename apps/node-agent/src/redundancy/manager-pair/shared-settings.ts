import { createHash } from 'node:crypto';
import type { ManagerConfig } from '#libs/config';
import type { ObservedManagerPair } from '#libs/contracts';

/** Digests the settings that would change the cluster's behaviour at a failover. Paths and addresses may differ. */
export function digestSharedSettings(config: ManagerConfig): NonNullable<ObservedManagerPair['settings']> {
  const shared = {
    DIRECTORATE_API_PORT: config.apiPort,
    DIRECTORATE_REDIS_TLS_PORT: config.redisTlsPort,
    DIRECTORATE_JOURNAL_PORT: config.journalPort,
    DIRECTORATE_SESSION_IDLE_MINUTES: config.sessionIdleMinutes,
    DIRECTORATE_SESSION_HOURS: config.sessionHours,
    DIRECTORATE_METRICS_ON_LOOPBACK: config.metricsOnLoopback,
    DIRECTORATE_METRICS_MAX_SERVERS: config.metricsMaxServers,
    DIRECTORATE_WEBHOOK_NETWORKS: config.webhookNetworks.toSorted(),
    DIRECTORATE_LOOKOUT_SECONDS: config.lookoutSeconds,
    DIRECTORATE_REQUESTS_PER_MINUTE: config.requestsPerMinute,
    DIRECTORATE_BACKUPS_KEPT: config.backupsKept,
    DIRECTORATE_BACKUP_PASSPHRASE_FILE: config.backupPassphraseFile !== undefined,
    DIRECTORATE_BACKUP_COPY_TO: config.backupCopyTo !== undefined,
  };
  return Object.entries(shared).map(([name, value]) => ({
    name,
    digest: createHash('sha256').update(JSON.stringify(value)).digest('hex').slice(0, 12),
  }));
}
