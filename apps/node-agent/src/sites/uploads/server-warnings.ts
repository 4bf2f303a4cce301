import type { ObservedUploadServer } from '#libs/contracts';
import type { PartWarning } from '../../machine-state/part.js';
import { listLogins } from './logins.js';

/** Warns the operations that change the logins of a server which does not run. */
export const warnAboutServers = (servers: readonly ObservedUploadServer[], stores: string): PartWarning[] =>
  servers.flatMap(({ protocol, fault }): PartWarning[] => {
    if (fault === null) return [];
    const message = `${protocol.toUpperCase()} server: ${fault}`;
    return [{ message, selectSettings: ({ sites }) => listLogins(sites?.served ?? [], protocol, stores) }];
  });
