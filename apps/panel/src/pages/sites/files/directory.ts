import { queryOptions } from '@tanstack/react-query';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../../api/client.js';

export type FileEntry = Schemas['FileEntryView'];
export type FileAction = 'edit' | 'rename' | 'move' | 'copy' | 'mode' | 'pack' | 'unpack' | 'remove';

export const PAGE_ENTRIES = 100;

export const joinPath = (directory: string, name: string): string => (directory === '' ? name : `${directory}/${name}`);

export const directoryQuery = (id: string, query: { path: string; search?: string; offset?: number; limit: number }) =>
  queryOptions({
    queryKey: ['site-files', id, query],
    queryFn: () => answerOf(api.GET('/api/v1/sites/{id}/files', { params: { path: { id }, query } })),
    // Each request starts a sandbox, and the cluster's events say nothing about files.
    meta: { isStill: true },
  });
