import { lstat } from 'node:fs/promises';
import { text } from 'node:stream/consumers';
import { z } from 'zod';
import type { KeptStore } from '#libs/contracts';
import { pipeProgram } from '#libs/host';
import { Mutex } from '../shared/mutex.js';
import type { StateDirectory } from '../shared/state-directory.js';

const FILE = 'quota-loans.json';
const LOAN_MS = 7 * 86_400_000;
/** A site can empty a copy and keep its loan, so repeated restores must not raise the quota without end. */
const MAX_QUOTA_FACTOR = 3;
const writing = new Mutex();
const quotaLoans = z.array(
  z.object({ uid: z.number(), path: z.string(), bytes: z.number(), files: z.number(), until: z.string() }),
);

/** Extra quota for a second copy of a site's files that a restore makes. It ends after a week, or when that copy is deleted. */
export type QuotaLoan = z.infer<typeof quotaLoans>[number];

export async function readQuotaLoans(folder: StateDirectory, now: Date): Promise<QuotaLoan[]> {
  const current: QuotaLoan[] = [];
  for (const loan of quotaLoans.parse(JSON.parse((await folder.read(FILE)) ?? '[]'))) {
    if (new Date(loan.until) > now && (await lstat(loan.path).catch(() => null)) !== null) current.push(loan);
  }
  return current;
}

/** Lends a site quota for the directory at `path`, by default as much as that uses. The running agent applies it. */
export async function lendQuota(
  folder: StateDirectory,
  uid: number,
  path: string,
  now: Date,
  size?: Pick<QuotaLoan, 'bytes' | 'files'>,
): Promise<QuotaLoan> {
  const { bytes, files } = size ?? {
    bytes: await measure(path, '--block-size=1'),
    files: await measure(path, '--inodes'),
  };
  const loan = { uid, path, bytes, files, until: new Date(now.getTime() + LOAN_MS).toISOString() };
  await writing.run(async () => {
    const others = (await readQuotaLoans(folder, now)).filter((one) => one.path !== path);
    await folder.write(FILE, JSON.stringify([...others, loan]));
  });
  return loan;
}

export function addQuotaLoans(store: KeptStore, loans: readonly QuotaLoan[]): KeptStore {
  const folders = store.folders.map((folder) => {
    let { quotaBytes, quotaFiles } = folder;
    for (const { bytes, files } of loans.filter(({ uid }) => uid === folder.uid)) {
      // Zero means unlimited.
      if (quotaBytes > 0) quotaBytes = Math.min(quotaBytes + bytes, folder.quotaBytes * MAX_QUOTA_FACTOR);
      if (quotaFiles > 0) quotaFiles = Math.min(quotaFiles + files, folder.quotaFiles * MAX_QUOTA_FACTOR);
    }
    return { ...folder, quotaBytes, quotaFiles };
  });
  return { ...store, folders };
}

async function measure(path: string, unit: string): Promise<number> {
  let output = '';
  await pipeProgram({
    program: 'du',
    args: ['--summarize', '--one-file-system', unit, path],
    output: async (from) => void (output = await text(from)),
  }).catch((error: unknown) => {
    // du(1) fails for a file that vanishes, but still prints the total.
    if (output === '') throw error;
  });
  return Number.parseInt(output, 10);
}
