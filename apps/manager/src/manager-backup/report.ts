import type { WrittenBackup } from './back-up.js';
import type { Differences } from './restore/former-database.js';
import type { Restored } from './restore/restore.js';

const UNDO = 'directorate-manager restore --undo';

export const backupReport = ({ file, bytes }: WrittenBackup, isEncrypted: boolean): string =>
  `${file}: ${(bytes / 1024 ** 2).toFixed(1)} MiB, ${isEncrypted ? 'encrypted' : 'not encrypted'}`;

/** The output of a restore: what was restored, how the nodes differ from it, and how to continue or undo. */
export function restoreReport({ head, differences }: Restored): string {
  const { createdAt, clusterName, clusterId, release } = head;
  return [
    `Restored: the cluster ${clusterName ?? clusterId} as it was at ${createdAt} (release ${release}).`,
    ...(differences === null ? unknownDifferences : knownDifferences(differences)),
    '',
    'To continue with the backup:  directorate-manager setup        (starts the manager and keeps the restored data)',
    ...(differences === null ? [] : [`To undo the restore:          ${UNDO}`]),
  ].join('\n');
}

const unknownDifferences = [
  '',
  'There was no cluster on this host before. Nodes with a newer configuration get the one from the backup when they next report;',
  'an event names each of them ("ahead of the restored database"). Nodes that joined after the backup must join again.',
];

function knownDifferences({ ahead, lostMachines, lostServices, returnedMachines }: Differences): string[] {
  const lines = [
    ...ahead.map(
      ({ name, has, restored }) =>
        `  ${name}: has configuration ${has} and will get the one from the backup (${restored})`,
    ),
    ...lostMachines.map((name) => `  ${name}: joined after the backup and must join again`),
    ...returnedMachines.map((name) => `  ${name}: was removed after the backup and is listed again; remove it again`),
    ...lostServices.map(
      (name) => `  service ${name}: was created after the backup and will be removed when the manager starts`,
    ),
  ];
  if (lines.length === 0) return ['The configuration of the nodes matches the backup.'];
  return ['', 'Differences from the backup:', ...lines];
}
