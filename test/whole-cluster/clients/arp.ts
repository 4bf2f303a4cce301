import { outside } from '../cluster/cluster.js';
import { ROLE_ADDRESSES } from '../cluster/layout.js';
import type { ArpReply } from './attempt.js';

/** Keeps asking by broadcast who has each role's address, so that every node that has it replies. */
export async function watchRoleAddresses(onReply: (reply: ArpReply) => void): Promise<void> {
  for (const address of Object.values(ROLE_ADDRESSES)) {
    const onLine = (line: string): void => {
      const [, mac] = /reply from \S+ \[([\da-f:]+)\]/i.exec(line) ?? [];
      if (mac !== undefined) onReply({ atMs: Date.now(), address, mac });
    };
    await outside.spawn(['arping', '-b', '-I', 'br0', address], { onLine });
  }
}
