import { readFileSync } from 'node:fs';
import { describe, expect, it, vi } from 'vitest';
import type { readCpanelMail } from '#libs/mail';
import type { examineHtaccessFiles } from '#libs/sites';
import type { readCpanelSettings } from '../site-imports/databases/cpanel-settings.js';
import { examineFiles } from '../sites/htaccess/examine-files.js';
import { isolateParser, ParserLimitExceeded } from './isolate-parser.js';

const MOVED = { home: '/home/u', root: 'public_html', pages: '/srv/www/shop/html' };

/** Returns proc_pid_status(5) of this process's child that runs Node.js. */
function readParserStatus(): string | undefined {
  const read = (path: string): string => readFileSync(`/proc/${path}`, 'utf8');
  const children = read('thread-self/children').match(/\d+/g);
  const pid = children?.find((child) => read(`${child}/cmdline`).startsWith(process.execPath));
  return pid && read(`${pid}/status`);
}

describe(isolateParser.name, () => {
  const parseSettings = isolateParser<typeof readCpanelSettings>('readCpanelSettings', 'the settings', {
    cpuSeconds: 2,
    memoryMegabytes: 256,
  });
  const parseCrontab = (crontab: string) => parseSettings({ grants: '', authJson: '', crontab }, [], MOVED);

  it('ends a parser at its limit of CPU time, keeps the event loop free, and parses the next input', async () => {
    // Proving that a day never comes takes milliseconds, so this crontab would take a quarter of an hour.
    const parsing = parseCrontab('0 0 31 2 * x\n'.repeat(300_000));
    const timer = new Promise((resolve) => setTimeout(resolve, 0, 'timer'));
    expect(await Promise.race([parsing, timer])).toBe('timer');
    await expect(parsing).rejects.toThrow(ParserLimitExceeded);
    expect((await parseCrontab('@daily ü')).cronJobs).toEqual([{ schedule: '@daily', command: 'ü' }]);
  });

  it.runIf(process.getuid?.() === 0)('runs a parser without privileges', async () => {
    const parsing = parseCrontab('0 0 31 2 * x\n'.repeat(300_000)).catch(() => null);
    const status = await vi.waitUntil(readParserStatus, { timeout: 30_000 });
    await parsing;
    expect(status).toMatch(/^Uid:(\t65533){4}\nGid:(\t65533){4}$/m);
    expect(status).toMatch(/^CapPrm:\t0+$/m);
    expect(status).toMatch(/^NoNewPrivs:\t1$/m);
  });

  it('passes maps to a parser, and its refusal to the caller', async () => {
    const parseMail = isolateParser<typeof readCpanelMail>('readCpanelMail', 'the mail');
    const { forwarders } = await parseMail(new Map([['va/a.example', 'a@a.example: b@b.example']]), ['a.example']);
    expect(forwarders).toEqual([{ address: 'a@a.example', destinations: ['b@b.example'] }]);
    await expect(parseMail(new Map([['va/a.example', '#'.repeat(1_000_000)]]), ['a.example'])).rejects.toMatchObject({
      code: 'invalid-input',
      message: expect.stringContaining('more mailboxes or forwarders') as string,
    });
  });

  it('reports a site whose .htaccess files need too much memory', async () => {
    const limits = { cpuSeconds: 60, memoryMegabytes: 16 };
    const examine = isolateParser<typeof examineHtaccessFiles>('examineHtaccessFiles', 'the files', limits);
    const files = Array.from({ length: 20 }, (_, n) => ({ directory: `/${n}/`, text: 'a\n'.repeat(40_000) }));
    const { notes } = await examineFiles(files, false, examine);
    expect(notes).toMatchObject([{ effect: 'ignored', explanation: expect.stringContaining('memory') as string }]);
  });
});
