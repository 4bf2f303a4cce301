import type { Snapshot } from '../snapshots.js';

export const TAG = 'directorate';
const WITHOUT_TAG = 'without:';
const BACKUP_TAG = 'backup:';
const OCCASION_TAG = 'occasion:';
const DATABASE_TAG = 'database:';
const EMPTY_TAG = 'empty:';
const INCOMPLETE_TAG = 'incomplete:';

type Tagged = Pick<Snapshot, 'without' | 'backupName' | 'occasion' | 'databaseIds' | 'emptyDatabaseIds' | 'incomplete'>;

export const renderTags = ({
  without,
  backupName,
  occasion,
  databaseIds = [],
  emptyDatabaseIds = [],
}: Tagged): string[] => [
  TAG,
  ...without.map((name) => WITHOUT_TAG + encodeURIComponent(name)),
  ...(backupName === undefined ? [] : [BACKUP_TAG + backupName]),
  ...(occasion === undefined ? [] : [OCCASION_TAG + occasion]),
  ...databaseIds.map((id) => DATABASE_TAG + id),
  ...emptyDatabaseIds.map((id) => EMPTY_TAG + id),
];

export const renderIncompleteTag = (name: string): string => INCOMPLETE_TAG + encodeURIComponent(name);

export function parseTags(tags: readonly string[]): Tagged {
  const valuesOf = (prefix: string): string[] =>
    tags.filter((tag) => tag.startsWith(prefix)).map((tag) => decodeURIComponent(tag.slice(prefix.length)));
  return {
    without: valuesOf(WITHOUT_TAG),
    backupName: valuesOf(BACKUP_TAG)[0],
    occasion: valuesOf(OCCASION_TAG)[0],
    incomplete: valuesOf(INCOMPLETE_TAG),
    databaseIds: valuesOf(DATABASE_TAG),
    emptyDatabaseIds: valuesOf(EMPTY_TAG),
  };
}
