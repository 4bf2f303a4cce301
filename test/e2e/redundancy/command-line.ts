import type { AddressInfo } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { join } from 'node:path';
import { expect } from 'vitest';
import { run } from '../../../apps/cli/src/run.js';
import type { TestManager } from '../harness/manager.js';
import type { Stores } from '../harness/stores.js';

/** Runs a `directorate` command and returns all its output. The command must exit with the expected status. */
export async function runCli(
  manager: TestManager,
  stores: Stores,
  line: string | readonly string[],
  expected: number,
): Promise<string> {
  const words = typeof line === 'string' ? line.split(' ') : line;
  let printed = '';
  const print = (text: string): void => void (printed += text);
  const { port } = manager.server.address() as AddressInfo;
  const status = await run(words, {
    environment: { DIRECTORATE_URL: `http://127.0.0.1:${port}`, DIRECTORATE_CLI_CONFIG: join(stores.dir, 'cli.yaml') },
    streams: { out: print, err: print },
    prompt: {
      isInteractive: false,
      secret: () => Promise.resolve('a password for tests only'),
      confirm: () => Promise.resolve(false),
    },
    sleep: async (ms) => sleep(ms),
  });
  expect(status, `${words.join(' ')}\n${printed}`).toBe(expected);
  return printed;
}
