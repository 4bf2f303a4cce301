import { existsSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { run } from '../process.mjs';
import { withoutLeftovers } from './no-leftovers.mjs';

function runShell(line, options) {
  const [program, ...args] = withoutLeftovers(['sh', '-c', line]);
  return run(program, args, options);
}

describe.skipIf(process.getuid() !== 0)('a command without leftovers', () => {
  it('keeps its exit status', async () => {
    expect((await runShell('exit 7')).status).toBe(7);
  });

  it('takes its daemons and network namespaces along when it is stopped', async () => {
    const [name, stop] = [`leftover-${process.pid}`, new AbortController()];
    // The daemon keeps the output open, so `run` would wait for it and see its second line.
    const daemon = `setsid sh -c 'echo started; sleep 20; echo survived'`;
    const { output } = await runShell(`ip netns add ${name} && ${daemon} & sleep 20`, {
      signal: stop.signal,
      show: () => stop.abort(),
    });
    expect(output).toContain('started');
    expect(output).not.toContain('survived');
    expect(existsSync(`/run/netns/${name}`)).toBe(false);
  });
});
