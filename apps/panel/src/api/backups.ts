import { queryOptions } from '@tanstack/react-query';
import { answerOf, api } from './client.js';

export const backupDestinationQuery = queryOptions({
  queryKey: ['backup-destination'],
  queryFn: () => answerOf(api.GET('/api/v1/backup-destination')),
});
