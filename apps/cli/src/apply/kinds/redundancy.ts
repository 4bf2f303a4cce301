import { unwrap } from '#libs/api-client';
import { settingsKind } from './apply-kind.js';

export const redundancy = settingsKind(
  'redundancy',
  ['tieBreaker'],
  async ({ api }) => unwrap(await api.GET('/api/v1/redundancy')).body,
);
