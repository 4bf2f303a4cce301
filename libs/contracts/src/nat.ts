import { z } from 'zod';
import { ipv4 } from './values.js';

const natAddress = z.object({ address: ipv4, publicAddress: ipv4 });

/** The addresses of sites and of the mail service that are behind 1:1 NAT. */
export const natSection = z.object({ sites: z.array(natAddress).max(10_000), mail: natAddress.nullable() });

export type NatAddress = z.infer<typeof natAddress>;
export type NatSection = z.infer<typeof natSection>;
