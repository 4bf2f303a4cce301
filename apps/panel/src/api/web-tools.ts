import { queryOptions } from '@tanstack/react-query';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from './client.js';

export type WebTool = keyof Schemas['WebToolsView'];

export const webToolsQuery = queryOptions({
  queryKey: ['web-tools'],
  queryFn: () => answerOf(api.GET('/api/v1/web-tools')),
});
