import type { Schemas } from '#libs/api-client/browser';

export const formatEndpoint = (address: string, port: number): string =>
  address.includes(':') ? `[${address}]:${port}` : `${address}:${port}`;

export const endpointOf = ({ spec }: Schemas['RealServerView']): string => formatEndpoint(spec.address, spec.port);
