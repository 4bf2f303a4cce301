import { queryOptions } from '@tanstack/react-query';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../../api/client.js';

export type Manager = Schemas['ManagerView'];

/** Fetches the manager's own settings and runtime status. */
export const managerQuery = queryOptions({
  queryKey: ['manager'],
  queryFn: () => answerOf(api.GET('/api/v1/manager')),
});
