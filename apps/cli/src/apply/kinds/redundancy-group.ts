import { namedNode, withGroupNodes } from '../node-names.js';
import { type ApplyKind, listed, namedKind } from './apply-kind.js';

export const redundancyGroup: ApplyKind = {
  ...namedKind(
    listed(
      'redundancy-group',
      (session) => (query) => session.api.GET('/api/v1/redundancy-groups', { params: { query } }),
    ),
  ),
  naming: { pointer: '/name', example: 'office' },
  documentOf: (_identity, { name, spec }, present) => withGroupNodes({ name, spec }, (id) => namedNode(id, present)),
};
