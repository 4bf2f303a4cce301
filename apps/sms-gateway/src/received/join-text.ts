import type { EncodedText } from '#libs/contracts';
import { decodeText, describeBinary } from '#libs/smpp';

/** The placeholder for parts that never arrived. */
const GAP = '[...]';

/** Neighbouring parts of one alphabet are decoded together, because a character may be split between them. */
export function joinText(parts: readonly (EncodedText | null)[]): string {
  const runs: ({ readonly dataCoding: number; readonly chunks: Buffer[] } | null)[] = [];
  for (const part of parts) {
    const last = runs.at(-1);
    if (part === null) {
      if (last !== null) runs.push(null);
      continue;
    }
    const octets = Buffer.from(part.octets, 'base64');
    if (last?.dataCoding === part.dataCoding) last.chunks.push(octets);
    else runs.push({ dataCoding: part.dataCoding, chunks: [octets] });
  }
  return runs.map((run) => (run === null ? GAP : decodeRun(Buffer.concat(run.chunks), run.dataCoding))).join('');
}

const decodeRun = (octets: Buffer, dataCoding: number): string =>
  decodeText(octets, dataCoding) ?? describeBinary(octets);
