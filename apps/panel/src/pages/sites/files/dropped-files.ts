import { escapeFileName } from '#libs/api-client/browser';
import { describeProblem } from '../../../api/files.js';
import { texts } from '../../../texts/index.js';
import { joinPath } from './directory.js';

export interface LocalFile {
  /** Its path in the site. */
  readonly path: string;
  /** Null for an empty directory. */
  readonly file: File | null;
}

const MAX_FILES = 5000;

export const placeFile = (directory: string, file: File): LocalFile => ({
  path: joinPath(directory, escapeFileName(file.name)),
  file,
});

/** Lists what was dropped, with the contents of directories. Call it during the event, after which the items are gone. */
export async function readDropped(directory: string, { items }: DataTransfer): Promise<LocalFile[]> {
  const dropped = Array.from(items).flatMap((item) => item.webkitGetAsEntry() ?? item.getAsFile() ?? []);
  const found: LocalFile[] = [];
  const visit = async (parent: string, entry: FileSystemEntry | File): Promise<void> => {
    if (found.length === MAX_FILES) throw describeProblem(texts.files.tooMany(MAX_FILES));
    if (entry instanceof File || entry.isFile) {
      found.push(placeFile(parent, entry instanceof File ? entry : await openEntry(entry as FileSystemFileEntry)));
      return;
    }
    const path = joinPath(parent, escapeFileName(entry.name));
    const children = await listChildren(entry as FileSystemDirectoryEntry);
    if (children.length === 0) found.push({ path, file: null });
    for (const child of children) await visit(path, child);
  };
  for (const entry of dropped) await visit(directory, entry);
  return found;
}

const openEntry = (entry: FileSystemFileEntry): Promise<File> =>
  new Promise((resolve, reject) => entry.file(resolve, reject));

/** Chromium returns at most 100 entries for each call. */
async function listChildren(directory: FileSystemDirectoryEntry): Promise<FileSystemEntry[]> {
  const reader = directory.createReader();
  const children: FileSystemEntry[] = [];
  for (;;) {
    const more = await new Promise<FileSystemEntry[]>((resolve, reject) => reader.readEntries(resolve, reject));
    if (more.length === 0) return children;
    children.push(...more);
  }
}
