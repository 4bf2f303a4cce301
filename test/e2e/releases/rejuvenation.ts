// A fixture is never recorded again, so whatever expires in it is made young again when it is opened.
import { mkdir, readdir, readFile, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { type CaFiles, loadX509, privateKeyFromPem, SIGNING_ALGORITHM, toPem } from '#libs/pki';
import { TestDatabase } from '../harness/database.js';

export interface NodeCertificate {
  readonly caPem: string;
  readonly certificatePem: string;
}

const DAY_MS = 86_400_000;

/** Signs a certificate again with a lifetime that began yesterday. Everything else stays as the release wrote it. */
export async function reissueCertificate(certificatePem: string, { caKeyPem }: CaFiles): Promise<string> {
  const x509 = await loadX509();
  const old = new x509.X509Certificate(certificatePem);
  const notBefore = new Date(Date.now() - DAY_MS);
  const certificate = await x509.X509CertificateGenerator.create({
    serialNumber: old.serialNumber,
    subject: old.subjectName,
    issuer: old.issuerName,
    publicKey: old.publicKey,
    extensions: old.extensions,
    notBefore,
    notAfter: new Date(notBefore.getTime() + old.notAfter.getTime() - old.notBefore.getTime()),
    signingKey: await privateKeyFromPem(caKeyPem),
    signingAlgorithm: SIGNING_ALGORITHM,
  });
  return toPem(certificate);
}

/** Makes the journal as young as it was when it was recorded; otherwise its messages and keys would expire as the fixture ages. */
export async function rejuvenateJournal(databaseUrl: string, recordedAt: string): Promise<void> {
  const database = await TestDatabase.connect(databaseUrl);
  const tables = await database.rows<{ name: string; columns: string[] }>(
    `SELECT table_name AS name, array_agg(column_name::text) AS columns FROM information_schema.columns
     WHERE table_schema = 'sms' AND data_type = 'timestamp with time zone' GROUP BY table_name`,
  );
  for (const { name, columns } of tables) {
    const shifts = columns.map((column) => `"${column}" = "${column}" + (now() - $1::timestamptz)`);
    await database.rows(`UPDATE sms.${name} SET ${shifts.join(', ')}`, [recordedAt]);
  }
  await database.close();
}

/** Copies a gateway's spool so that its messages have not expired, and returns the new files. */
export async function copyRejuvenatedSpool(source: string, target: string, recordedAt: string): Promise<string[]> {
  const ageMs = Date.now() - Date.parse(recordedAt);
  const names = (await readdir(source, { recursive: true })).filter((name) => name.endsWith('.jsonl'));
  for (const name of names) {
    const recorded = await readFile(join(source, name), 'utf8');
    await mkdir(dirname(join(target, name)), { recursive: true });
    const young = recorded.replaceAll(/(?<="(?:acceptedMs|atMs)":)\d+/g, (ms) => String(Number(ms) + ageMs));
    await writeFile(join(target, name), young);
  }
  return names.map((name) => join(target, name));
}
