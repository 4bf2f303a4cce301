import { z } from 'zod';
import type { IpvsConnection } from '#libs/ipvs';

/** So many fit into one datagram. */
const MOST_PRINTS = 4096;

/** How many connections a director has, with the prints of all of them, or of an even sample where they are too many. */
export const census = z.object({ count: z.int().min(0), prints: z.array(z.int()).max(MOST_PRINTS) });
export type Census = z.infer<typeof census>;

/** The same number on each director that sends this connection to the same server (FNV-1a). */
export function printOf(one: IpvsConnection): number {
  const client = `${one.protocol} ${one.clientAddress} ${one.clientPort}`;
  const text = `${client} ${one.virtualAddress} ${one.virtualPort} ${one.realServerAddress}`;
  let hash = 0x811c9dc5;
  for (let at = 0; at < text.length; at += 1) hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193);
  return hash >>> 0;
}

/** Takes a census in bounded memory. */
export class Tally implements Census {
  count = 0;
  prints: number[] = [];
  #stride = 1;

  add(connection: IpvsConnection): void {
    if (this.count % this.#stride === 0) this.prints.push(printOf(connection));
    this.count += 1;
    if (this.prints.length <= MOST_PRINTS) return;
    this.prints = this.prints.filter((_, at) => at % 2 === 0);
    this.#stride *= 2;
  }
}
