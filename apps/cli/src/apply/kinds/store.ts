import { part, without } from '../kinds.js';
import { namedNode, withStoreNodes } from '../node-names.js';
import { type ApplyKind, fixedNameKind, listed } from './apply-kind.js';

/** Shared storage. Values that the manager assigns, such as the fsid of a store on a node, are not exported. */
export const store: ApplyKind = {
  ...fixedNameKind(listed('store', (session) => (query) => session.api.GET('/api/v1/stores', { params: { query } }))),
  naming: { pointer: '/name', example: 'main' },
  documentOf: (_identity, { name, spec: seen }, present) => {
    const { nodeId, fsid, isDefault, ...spec } = seen;
    const own = spec['kind'] === 'external' ? { ...spec, fsid } : { ...spec, nodeId };
    const body = { name, spec: { ...own, ...(isDefault === true ? { isDefault } : {}) } };
    return withStoreNodes(body, (id) => namedNode(id, present));
  },
  changeOf: (body) => ({
    ...without(body, 'name'),
    ...(body['spec'] === undefined ? {} : { spec: part(body, 'spec') }),
  }),
};
