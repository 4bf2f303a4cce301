import { outside } from '../cluster/cluster.js';
import { ROLE_ADDRESSES } from '../cluster/layout.js';
import type { ArpReply } from './attempt.js';

type OnReply = (reply: ArpReply) => void;

/** Keeps asking by broadcast who has each address, so that every node that has it replies. */
export async function watchArp(
  arping: readonly string[],
  addresses: readonly string[],
  onReply: OnReply,
): Promise<void> {
  for (const address of addresses) {
    const onLine = (line: string): void => {
      const [, mac] = /reply from \S+ \[([\da-f:]+)\]/i.exec(line) ?? [];
      if (mac !== undefined) onReply({ atMs: Date.now(), address, mac });
    };
    await outside.spawn([...arping, '-b', address], { onLine });
  }
}

export const watchRoleAddresses = (onReply: OnReply): Promise<void> =>
  watchArp(['arping', '-I', 'br0'], Object.values(ROLE_ADDRESSES), onReply);
