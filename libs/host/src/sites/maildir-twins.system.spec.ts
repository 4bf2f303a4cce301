import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { REMOVE_MAILDIR_TWINS_SCRIPT } from './maildir-twins.js';

it('keeps a message that is read, and so renamed, while the mailbox is being listed', () => {
  const box = mkdtempSync(join(tmpdir(), 'maildir-'));
  onTestFinished(() => rmSync(box, { recursive: true }));
  for (const name of ['new', 'cur']) mkdirSync(join(box, name));
  writeFileSync(join(box, 'new/message'), 'text');
  const find = join(box, 'find');
  writeFileSync(find, '#!/bin/sh\nfind "$@"; mv "$1/new/message" "$1/cur/message:2,S"; find "$@"', { mode: 0o700 });
  execFileSync('/usr/bin/perl', ['-e', REMOVE_MAILDIR_TWINS_SCRIPT.replace('/usr/bin/find', find), box]);
  expect(readdirSync(join(box, 'cur'))).toEqual(['message:2,S']);
});
