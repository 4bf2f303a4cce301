/** The limits of one quota project in a file system. */
export interface ProjectQuota {
  readonly projectId: number;
  /** 0: no limit. The file system counts in KiB. */
  readonly limitKib: number;
  readonly limitFiles: number;
}
export interface ProjectUse extends ProjectQuota {
  readonly usedKib: number;
  readonly usedFiles: number;
}

export const quotaOf = (folder: { uid: number; quotaBytes: number; quotaFiles: number }): ProjectQuota => ({
  projectId: folder.uid,
  limitKib: Math.ceil(folder.quotaBytes / 1024),
  limitFiles: folder.quotaFiles,
});

/** The input of `setquota -b -P`: id, soft and hard limit of blocks, soft and hard limit of files. */
export const renderQuotas = (quotas: readonly ProjectQuota[]): string =>
  quotas.map(({ projectId, limitKib, limitFiles }) => `${projectId} 0 ${limitKib} 0 ${limitFiles}\n`).join('');

/** Parses the output of `repquota -P -n -v -O csv`, finding the columns by name. */
export function parseQuotas(csv: string): ProjectUse[] {
  const lines = csv.split('\n').map((line) => line.split(','));
  const at = lines.findIndex((line) => line.includes('BlockUsed'));
  const head = lines[at] ?? [];
  return lines.slice(at + 1).flatMap((line) => {
    const projectId = Number(/^#(\d+)$/.exec(line[0] ?? '')?.[1] ?? Number.NaN);
    const readColumn = (column: string): number => Number(line[head.indexOf(column)] ?? 0);
    if (at < 0 || Number.isNaN(projectId)) return [];
    return [
      {
        projectId,
        limitKib: readColumn('BlockHardLimit'),
        limitFiles: readColumn('FileHardLimit'),
        usedKib: readColumn('BlockUsed'),
        usedFiles: readColumn('FileUsed'),
      },
    ];
  });
}
