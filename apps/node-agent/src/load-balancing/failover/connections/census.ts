import { z } from 'zod';
import type { IpvsConnection } from '#libs/ipvs';

/** The number of fingerprints that fit into one datagram. */
const MOST_PRINTS = 4096;

/** A director's connection count, with fingerprints of all connections, or of an even sample if there are too many. */
export const census = z.object({ count: z.int().min(0), prints: z.array(z.int()).max(MOST_PRINTS) });
export type Census = z.infer<typeof census>;

/** Returns a fingerprint (FNV-1a) that is equal on every director that sends this connection to the same server. */
export function printOf(one: IpvsConnection): number {
  const client = `${one.protocol} ${one.clientAddress} ${one.clientPort}`;
  const text = `${client} ${one.virtualAddress} ${one.virtualPort} ${one.realServerAddress}`;
  let hash = 0x811c9dc5;
  for (let at = 0; at < text.length; at += 1) hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193);
  return hash >>> 0;
}

/** Builds a census in bounded memory. */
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
