import type { PackageFacts } from './debian/examine-package.js';

/** A checked package in the manager's database. */
export interface StoredPackage extends PackageFacts {
  readonly id: string;
  readonly sha256: string;
  readonly bytes: number;
  readonly uploadedAt: Date;
}

/** Runs a statement and returns its rows. A standby manager has no TypeORM, but serves packages too. */
export type Query = <Row extends object>(statement: string, parameters: readonly unknown[]) => Promise<Row[]>;

export const CHUNK_BYTES = 2 ** 20;

export const PACKAGE_ROWS = `SELECT id, name, version, architecture, release, control, sha256, bytes,
  uploaded_at AS "uploadedAt" FROM package_file`;

export const fileNameOf = (one: Pick<PackageFacts, 'name' | 'version' | 'architecture'>): string =>
  `${one.name}_${one.version}_${one.architecture}.deb`;

/** Reads one chunk at a time, so that a slow download holds neither memory nor a connection to the database. */
export async function* readContents(query: Query, stored: StoredPackage): AsyncIterable<Buffer> {
  const statement = 'SELECT data FROM package_chunk WHERE file_id = $1 AND position = $2';
  for (let position = 0; position < stored.bytes; position += CHUNK_BYTES) {
    const [chunk] = await query<{ data: Buffer }>(statement, [stored.id, position]);
    if (chunk === undefined) throw new Error(`${fileNameOf(stored)} was deleted during its download`);
    yield chunk.data;
  }
}
