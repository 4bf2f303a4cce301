import type { ForwardingMethod } from '#libs/domain';

export const DIRECTOR = '10.87.0.1';
export const CLIENT = '10.87.0.10';
export const SERVER = '10.87.0.20';
/** The server's second address. It sends the replies from this address through the director, as masquerading needs. */
export const MASQUERADED_SERVER = '10.87.0.21';
export const VIRTUAL_NETWORK = '10.88.0.0/24';

export const METHODS = [
  { method: 'direct-routing', name: 'dr', flag: '-g' },
  { method: 'masquerading', name: 'nat', flag: '-m' },
  { method: 'tunneling', name: 'tun', flag: '-i' },
] as const;

/** A TCP service, as every contender balances it. */
export interface Service {
  readonly address: string;
  /** Directorate marks the packets of a service that has several ports. */
  readonly ports: readonly number[];
  readonly method: ForwardingMethod;
  /** The director itself has weight 0, so that it needs its loop guard but spends no time on serving. */
  readonly servers: readonly { readonly address: string; readonly weight: number }[];
}

export interface Endpoint {
  readonly address: string;
  readonly port: number;
}

const SERVICES_PER_ADDRESS = 100;
const FIRST_PORT = 10_000;
const SECOND_PORT_OFFSET = 1000;

/**
 * Lists services that use the forwarding methods in turns. Every tenth service of a method has two ports. No two
 * addresses have the same ports, because rules for such a regular table would be unrealistically short.
 */
export function listServices(count: number): Service[] {
  return Array.from({ length: count }, (_, index): Service => {
    const { method } = METHODS[index % METHODS.length] ?? METHODS[0];
    const addressIndex = Math.floor(index / SERVICES_PER_ADDRESS);
    const port = FIRST_PORT + addressIndex + (index % SERVICES_PER_ADDRESS);
    const hasTwoPorts = Math.floor(index / METHODS.length) % 10 === 0;
    return {
      address: `10.88.0.${addressIndex + 1}`,
      ports: hasTwoPorts ? [port, port + SECOND_PORT_OFFSET] : [port],
      method,
      servers: [
        { address: method === 'masquerading' ? MASQUERADED_SERVER : SERVER, weight: 1 },
        { address: DIRECTOR, weight: 0 },
      ],
    };
  });
}

export const listEndpoints = (services: readonly Service[]): Endpoint[] =>
  services.flatMap(({ address, ports }) => ports.map((port) => ({ address, port })));
