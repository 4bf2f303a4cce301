import type { Schemas } from '#libs/api-client/browser';

export const endpointOf = ({ spec: { address, port } }: Schemas['RealServerView']): string =>
  address.includes(':') ? `[${address}]:${port}` : `${address}:${port}`;
