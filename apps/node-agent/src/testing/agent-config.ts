import { join } from 'node:path';
import type { AgentConfig } from '#libs/config';

/** The settings of an agent that keeps its state in the directory `base`. */
export function agentConfigIn(base: string, port: number): AgentConfig {
  return {
    stateDir: join(base, 'state'),
    ipvsDriver: 'netlink',
    isFirewallSuspended: false,
    watchdogPath: join(base, 'watchdog'),
    controlSocket: join(base, 'state', 'agent.sock'),
    roles: ['director'],
    port,
    addresses: ['127.0.0.1'],
    pagePort: 0,
    servicesDir: join(base, 'services'),
    queueFile: null,
    backup: { to: null, passwordFile: '/nonexistent/backup-password', sshKeyFile: null, atMinute: 150, keptDays: 30 },
    providersDir: '/etc/directorate/address-providers',
    allowedChecksFile: join(base, 'allowed-checks'),
    importsDir: '/srv/imports',
    pairDir: '/nonexistent/pair',
    databasesDir: '/nonexistent/databases',
    managerSettingsFile: '/nonexistent/manager.env',
    hostedData: [join(base, 'accounts')],
    device: 'eth0',
    logLevel: 'error',
  };
}
