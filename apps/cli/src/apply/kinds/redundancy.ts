import { unwrap } from '#libs/api-client';
import { without } from '../kinds.js';
import { toPresent } from '../present-object.js';
import { type ApplyKind, readable, withUnsetFields } from './apply-kind.js';

/** The failover settings. They always exist, so they are only updated. */
const settings: ApplyKind = {
  isTagged: false,
  naming: { pointer: '', example: '' },
  identityOf: () => '',
  changeOf: (body) => without(body, 'name'),
  documentOf: (_identity, { spec }) => ({ spec }),
  read: async (session) => {
    const seen = await readable(session, 'redundancy', async () => [
      unwrap(await session.api.GET('/api/v1/redundancy')).body,
    ]);
    return new Map(seen.map((view) => ['', toPresent(view)]));
  },
};

export const redundancy = withUnsetFields(
  { tieBreaker: null, usesVirtualMac: false, checksRouter: false, movableAddresses: [] },
  settings,
);
