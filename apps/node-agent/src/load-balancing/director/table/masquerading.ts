import type { DirectorVirtualService } from '#libs/contracts';
import type { ForwardingMethod } from '#libs/domain';

type Served = Pick<DirectorVirtualService, 'realServers' | 'pool'>;

const methodsOf = ({ realServers, pool }: Served): ForwardingMethod[] => [
  ...realServers.map(({ config }) => config.forwardingMethod),
  ...pool.sorryServers.map(({ forwardingMethod }) => forwardingMethod),
];

/** Whether any real server or sorry server of the service uses masquerading. */
export const isMasquerading = (service: Served): boolean => methodsOf(service).includes('masquerading');

/** Whether replies of the service may go to the client without passing through the director. */
export const isAnsweringDirectly = (service: Served): boolean =>
  methodsOf(service).some((method) => method !== 'masquerading');
