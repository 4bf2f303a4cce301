import { unwrap } from '#libs/api-client';
import { connectionTimeouts } from '#libs/contracts';
import { KERNEL_SETTINGS } from '#libs/domain';
import { isJson, without } from '../kinds.js';
import { toPresent } from '../present-object.js';
import { type ApplyKind, textOf, withNulls } from './apply-kind.js';

/** The settings in each group. A group that has no value at all is exported as null. */
const GROUPS: Readonly<Record<string, readonly string[]>> = {
  timeouts: Object.keys(connectionTimeouts.shape),
  kernel: KERNEL_SETTINGS.map(({ name }) => name),
  failover: ['isEnabled', 'routerId', 'advertMilliseconds', 'transport', 'usesVirtualMac', 'checksRouter'],
};
const OF_EACH_DIRECTOR = ['timeouts', 'sync', 'kernel'];
const OF_THE_CLUSTER = [...OF_EACH_DIRECTOR, 'failover', 'isBalancingStopped'];

/** Settings for all directors, or for the one named in `node`. They always exist, so they are only updated. */
export const directorSettings: ApplyKind = {
  isTagged: false,
  naming: { pointer: '/node', example: 'director-1' },
  identityOf: ({ node }) => (node === undefined ? '' : textOf(node)),
  missing: (identity) => ({
    pointer: '/node',
    message: `there is no director ${identity}`,
    hint: 'Name a node with the director role, or omit `node` to configure all directors.',
  }),
  changeOf: (body) => without(body, 'name'),
  documentOf: (identity, { spec: seen }) => {
    const groups = Object.entries(seen).map(([name, value]): [string, unknown] => [
      name,
      isJson(value) ? withNulls(GROUPS[name] ?? [], value) : value,
    ]);
    const spec = withNulls(identity === '' ? OF_THE_CLUSTER : OF_EACH_DIRECTOR, Object.fromEntries(groups));
    return { ...(identity === '' ? {} : { node: identity }), spec };
  },
  read: async (session, nodes) => {
    const settings = new Map([['', toPresent(unwrap(await session.api.GET('/api/v1/director-settings')).body)]]);
    for (const { id, name, spec } of nodes) {
      if (!spec.roles.includes('director')) continue;
      const params = { path: { id } };
      const { body } = unwrap(await session.api.GET('/api/v1/nodes/{id}/director-settings', { params }));
      settings.set(name, toPresent(body));
    }
    return settings;
  },
};
