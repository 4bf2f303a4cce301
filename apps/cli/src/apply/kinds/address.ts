import { canonicalAddress } from '#libs/domain';
import { part, without } from '../kinds.js';
import { namedNode } from '../node-names.js';
import { type ApplyKind, listed, textOf } from './apply-kind.js';

/** Virtual IPs. */
export const address: ApplyKind = {
  isTagged: true,
  naming: { pointer: '/spec/address', example: '192.0.2.80' },
  identityOf: (body) => {
    const text = textOf(part(body, 'spec')['address']);
    // Normalise the address as the API does. Invalid input passes through, so that the API reports it.
    return text === null ? null : canonicalAddress(text);
  },
  changeOf: (body) => ({ ...body, spec: without(part(body, 'spec'), 'address') }),
  documentOf: (_identity, { spec: seen }, present) => {
    const { family: _family, purpose: _purpose, preferredDirectorId, nodeId, ...spec } = seen;
    return {
      spec: {
        ...spec,
        preferredDirectorId: namedNode(preferredDirectorId, present),
        nodeId: namedNode(nodeId, present),
      },
    };
  },
  read: listed('address', (session) => (query) => {
    const params = { query: { ...query, purpose: 'virtual-ip' as const } };
    return session.api.GET('/api/v1/addresses', { params });
  }),
};
