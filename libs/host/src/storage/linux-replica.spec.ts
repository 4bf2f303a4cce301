import { expect, it, vi } from 'vitest';
import type { DrbdStatus } from '#libs/storage';
import type { FilePort } from '../files/file-port.js';
import type { ModulePort } from '../network/network-port.js';
import { LinuxReplica } from './linux-replica.js';

it('thaws a suspended disk although the usual runner can start nothing', async () => {
  const blocked = { run: vi.fn(() => Promise.reject(new Error('The thread pool is blocked.'))) };
  const forking = { run: vi.fn(() => Promise.resolve({ exitCode: 0, stdout: '', stderr: '' })) };
  const replica = new LinuxReplica(blocked, {} as ModulePort, {} as FilePort, forking);
  vi.spyOn(replica, 'status').mockReturnValue({ isSuspended: true, connection: 'WFConnection' } as DrbdStatus);
  await replica.disconnect();
  await replica.resume();
  expect(forking.run).toHaveBeenCalledTimes(2);
});
