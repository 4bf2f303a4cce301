import { availableParallelism } from 'node:os';
import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vitest/config';

const libs = fileURLToPath(new URL('./libs', import.meta.url));
const shared = {
  resolve: {
    alias: [
      { find: '#libs/api-client/browser', replacement: `${libs}/api-client/src/browser.ts` },
      { find: /^#libs\/([^/]+)$/, replacement: `${libs}/$1/src/index.ts` },
    ],
  },
  oxc: { decorator: { legacy: true, emitDecoratorMetadata: true } },
};

/** Keeps chance out of the results: property tests have a fixed seed, and timeouts are long enough for a busy machine. */
const repeatable = {
  setupFiles: ['test/patience.ts', 'test/property-seed.ts'],
  expect: { poll: { timeout: 30_000 } },
};

/** Trades memory for CPU time: V8 collects young objects less often, and compiles no function twice. */
const execArgv = ['--min-semi-space-size=16', '--max-semi-space-size=64', '--no-flush-bytecode'];

/** Isolation is off, so spec files in one worker share loaded modules, which halves the time. Modules must keep no state between files. */
export default defineConfig({
  ...shared,
  test: {
    projects: [
      {
        ...shared,
        test: {
          ...repeatable,
          name: 'unit',
          sequence: { groupOrder: 1 },
          isolate: false,
          execArgv,
          testTimeout: 60_000,
          hookTimeout: 120_000,
          setupFiles: [...repeatable.setupFiles, 'test/no-real-programs.ts'],
          // The default on two CPUs is one worker, which would often wait for timers.
          maxWorkers: Math.max(2, availableParallelism() - 1),
          include: ['{apps,libs,lab,bench,test}/**/*.spec.ts', 'scripts/**/*.spec.{ts,mjs}'],
          exclude: ['**/node_modules/**', '**/*.system.spec.{ts,mjs}', 'test/packages/**'],
        },
      },
      {
        ...shared,
        test: {
          ...repeatable,
          name: 'system',
          sequence: { groupOrder: 2 },
          isolate: false,
          execArgv,
          testTimeout: 60_000,
          hookTimeout: 120_000,
          // These specs mostly wait for real programs, so more workers than CPUs pay off.
          maxWorkers: 4,
          include: ['{apps,libs,lab,bench,test}/**/*.system.spec.ts', 'scripts/**/*.system.spec.{ts,mjs}'],
        },
      },
      {
        ...shared,
        test: {
          ...repeatable,
          name: 'packages',
          sequence: { groupOrder: 3 },
          include: ['test/packages/**/*.spec.ts'],
          testTimeout: 90_000,
          hookTimeout: 300_000,
        },
      },
      {
        ...shared,
        test: {
          ...repeatable,
          name: 'e2e',
          sequence: { groupOrder: 4 },
          isolate: false,
          execArgv,
          include: ['test/e2e/**/*.e2e-spec.ts', 'test/browser/**/*.browser-spec.ts'],
          globalSetup: ['test/e2e/global-setup.ts'],
          testTimeout: 180_000,
          hookTimeout: 300_000,
          // These specs spend most of their time waiting, so the number of workers does not depend on the CPUs.
          maxWorkers: 4,
        },
      },
    ],
  },
});
