import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { expect, it, onTestFinished } from 'vitest';
import { signalGroup } from '../command/start-program.js';
import { statOf } from './background-processes.js';
import { ProcessTree } from './process-tree.js';

it('kills a child that its parent started just before it exited', async () => {
  const parent = spawn('sh', ['-c', 'read line; sleep 600 & echo $!'], { detached: true });
  onTestFinished(() => signalGroup(parent, 'SIGKILL'));
  const pid = parent.pid ?? NaN;
  const tree = await ProcessTree.find({ pid, startTime: (await statOf(pid))?.startTime ?? '' });
  parent.stdin.end('\n');
  const [output] = await Promise.all([once(parent.stdout, 'data'), once(parent, 'exit')]);
  await tree.kill();
  expect((await statOf(Number(String(output))))?.state).toBeOneOf([undefined, 'Z']);
});
