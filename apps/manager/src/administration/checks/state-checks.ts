import { readdir, readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import type { ManagerConfig } from '#libs/config';
import { certificateFacts, lifeStage } from '#libs/pki';
import { fault, type Finding, good, warning } from '#libs/errors';
import { readListenerSettings } from '../../platform/listener/listener-settings.js';
import { backupsIn } from '../../backups/model/backup-directory.js';

const DAY_MS = 86_400_000;
const RENEW = 'systemctl start directorate-init; if that fails, see journalctl -u directorate-init';

/** Checks that the private keys exist and that only the manager's user can read them. */
export async function checkState({ stateDir }: ManagerConfig): Promise<Finding[]> {
  const pki = join(stateDir, 'pki');
  const owner = (await stat(stateDir)).uid;
  const keys = (await readdir(pki))
    .filter((name) => name.endsWith('.key') || name === 'door.json')
    .map((name) => join(pki, name));
  const missing = ['ca.key', 'manager.key', 'redis.key'].filter((name) => !keys.includes(join(pki, name)));
  if (missing.length > 0) {
    return [
      fault('Keys', {
        found: `${pki} lacks ${missing.join(', ')}`,
        effect: 'The manager cannot prove its identity to nodes and browsers.',
        mend: 'Restore a backup: directorate-manager restore FILE',
      }),
    ];
  }
  for (const file of [...keys, join(stateDir, 'secrets.key')]) {
    const { mode, uid } = await stat(file);
    if (uid === owner && (mode & 0o077) === 0) continue;
    return [
      fault('Keys', {
        found: uid === owner ? `other users can read ${file}` : `${file} has a different owner from ${stateDir}`,
        effect: uid === owner ? 'Anyone with this key can impersonate the cluster.' : 'The manager cannot read it.',
        mend: `chown --reference=${stateDir} ${file}; chmod 600 ${file}`,
      }),
    ];
  }
  return [good('Keys', `${keys.length + 1} in ${stateDir}, readable only by the manager`)];
}

export async function checkCertificates({ stateDir }: ManagerConfig, now: Date): Promise<Finding[]> {
  const names = ['ca.pem', 'manager.pem', 'redis.pem'];
  const lives = await Promise.all(
    names.map(async (name) => ({ name, life: certificateFacts(await readFile(join(stateDir, 'pki', name), 'utf8')) })),
  );
  const late = lives.flatMap(({ name, life }) => {
    const stage = lifeStage(life, now);
    if (stage === 'good' || stage === 'due') return [];
    const trouble = {
      found: `${name} expires on ${life.notAfter.slice(0, 10)} and was not renewed`,
      effect: 'Once it has expired, nodes and API clients refuse to connect to the manager.',
      mend: RENEW,
    };
    return [stage === 'ending' ? fault('Certificates', trouble) : warning('Certificates', trouble)];
  });
  late.push(...(await checkUploaded(stateDir, now)));
  if (late.length > 0) return late;
  const [first = ''] = lives.map(({ life }) => life.notAfter.slice(0, 10)).sort();
  return [good('Certificates', `valid until at least ${first}, and renewed automatically`)];
}

/**
 * Checks the expiry of a certificate that an admin uploaded for the panel, because Directorate cannot renew such a
 * certificate.
 */
async function checkUploaded(stateDir: string, now: Date): Promise<Finding[]> {
  const { certificate } = await readListenerSettings(stateDir);
  if (certificate === null || certificate.isAutomatic === true) return [];
  const life = certificateFacts(certificate.chainPem);
  const stage = lifeStage(life, now);
  if (stage === 'good' || stage === 'due') return [];
  return [
    warning('Certificates', {
      found: `the uploaded panel certificate expires on ${life.notAfter.slice(0, 10)}`,
      effect: `Once it has expired, browsers show a warning for ${life.dnsNames.join(', ')}.`,
      mend: 'Upload a new certificate under Settings → Manager, or run: directorate manager set-certificate FILE',
    }),
  ];
}

export async function checkBackups({ stateDir }: ManagerConfig, now: Date): Promise<Finding[]> {
  const newest = (await backupsIn(join(stateDir, 'backups')).catch(() => [])).at(-1);
  const mend = 'directorate-manager backup --scheduled; systemctl enable --now directorate-backup.timer';
  const effect = 'If this host is lost, all changes since the last backup are lost too.';
  if (newest === undefined) return [warning('Backups', { found: 'there is none', effect, mend })];
  const days = (now.getTime() - newest.at.getTime()) / DAY_MS;
  if (days < 2) return [good('Backups', `the last one was made at ${newest.at.toISOString()}; keep copies elsewhere`)];
  return [warning('Backups', { found: `the last one is ${Math.floor(days)} days old`, effect, mend })];
}
