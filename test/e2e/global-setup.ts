import { access, chmod, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { TestProject } from 'vitest/node';
import { findPostgres } from '#libs/testing';
import { makeDatabaseTemplate } from './harness/database-template.js';

/**
 * Reports missing prerequisites before any spec fails for them, and creates the state that every spec file starts from.
 */
export default async function setup(project: TestProject): Promise<() => Promise<void>> {
  await findPostgres();
  await access('/usr/bin/redis-server').catch(() => {
    throw new Error('The e2e tests need redis-server: install the package redis-server.');
  });
  const dir = await mkdtemp(join(tmpdir(), 'dtest-template-'));
  const removed = (): Promise<void> => rm(dir, { recursive: true, force: true });
  await chmod(dir, 0o711);
  try {
    await makeDatabaseTemplate(join(dir, 'pg'));
  } catch (error) {
    await removed();
    throw error;
  }
  project.provide('databaseTemplate', join(dir, 'pg'));
  return removed;
}
