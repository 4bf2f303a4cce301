import { execFileSync } from 'node:child_process';
import { mkdir, mkdtemp, readdir, rm, utimes, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { describe, expect, it, onTestFinished } from 'vitest';
import type { MailPlan } from '#libs/mail';
import { removeStaleLocks } from './stale-locks.js';

const UID = 58_403;
const MINUTE_MS = 60_000;
const AGES_IN_MINUTES = { 'dovecot-uidlist.lock': 0, 'subscriptions.lock': 2, 'dovecot.index.log.newlock': 6 };

describe.runIf(process.getuid?.() === 0)(removeStaleLocks.name, () => {
  it.each([
    ['a minute ago', MINUTE_MS, ['dovecot-uidlist.lock']],
    ['before the agent', Infinity, ['dovecot-uidlist.lock', 'subscriptions.lock']],
  ])('keeps the locks that can belong to mail servers that started %s', async (_, runningMs, kept) => {
    const directory = await mkdtemp(`${tmpdir()}/directorate-stale-locks-`);
    onTestFinished(() => rm(directory, { recursive: true }));
    const maildir = `${directory}/mail/shop.example/ada/Maildir`;
    await mkdir(maildir, { recursive: true });
    for (const name of Object.keys(AGES_IN_MINUTES)) await writeFile(`${maildir}/${name}`, '');
    execFileSync('chown', ['-R', `${UID}:${UID}`, directory]);
    for (const [name, minutes] of Object.entries(AGES_IN_MINUTES)) {
      const writtenAt = new Date(Date.now() - minutes * MINUTE_MS);
      await utimes(`${maildir}/${name}`, writtenAt, writtenAt);
    }
    const plan = { domains: [{ site: { uid: UID, directory, isOnHold: false } }] } as unknown as MailPlan;
    await removeStaleLocks(plan, runningMs);
    expect((await readdir(maildir)).toSorted()).toEqual(kept);
  });
});
