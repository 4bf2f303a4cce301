import { Readable } from 'node:stream';
import { json } from 'node:stream/consumers';
import { FILE_LIMITS, type FileAnswer, type FileOrder, KEPT_NAMES_SHOWN, type ZipEncoding } from '#libs/contracts';
import { DomainError } from '#libs/errors';
import { cheapestStarter } from '../command/posix-spawn.js';
import type { StartedProgram } from '../command/start-program.js';
import { embedFile } from '../files/embed-file.js';
import { type CommandLine, wrapCommand } from '../processes/run-as.js';
import { pipeFiltered } from '../sandbox/pipe-filtered.js';

const PARTS = [
  embedFile(import.meta.url, './common.pl'),
  embedFile(import.meta.url, './contents.pl'),
  embedFile(import.meta.url, './entries.pl'),
  embedFile(import.meta.url, './archives.pl'),
  embedFile(import.meta.url, './directory-download.pl'),
  embedFile(import.meta.url, './zip-names.pl'),
];
const SCRIPT = `${PARTS.map((part) => `{\n${part}}\n`).join('')}serve();`;

export interface FileArea {
  /** Makes a command start in the area's top directory, as the area's user. */
  readonly enter: (command: CommandLine) => CommandLine;
  /** The mode of uploaded files, in octal. */
  readonly newMode: string;
  /** The share of the free space that one upload may use. */
  readonly usableShare: number;
  /** Whether reading a directory gives an archive of it. */
  readonly packsDirectories: boolean;
}

/** Starts the program that performs the order. Its standard streams continue the protocol of `FILES_PATH`. */
export function startFileWorker(order: FileOrder, { enter, ...terms }: FileArea): StartedProgram {
  const command = enter({ program: '/usr/bin/perl', args: ['-e', SCRIPT] });
  const { program, args } = wrapCommand(command, { deathSignal: 'TERM' });
  const worker = cheapestStarter().start(program, args);
  const line = formatOrder({
    ...order,
    ...terms,
    versionedBytes: FILE_LIMITS.versionedBytes,
    keptNamesShown: KEPT_NAMES_SHOWN,
  });
  worker.stdin.on('error', () => undefined).write(line);
  return worker;
}

/**
 * Returns the options with which bsdtar reads the names of an archive as the file manager does. Throws if the user has
 * to choose an encoding, or another one.
 */
export async function chooseNameOptions(path: string, encoding?: ZipEncoding, signal?: AbortSignal): Promise<string> {
  const order = { action: 'choose-name-options', path: path.replaceAll('\\', '\\x5c'), encoding };
  let answer: Pick<FileAnswer, 'refusal'> & { readonly options?: string } = {};
  await pipeFiltered({
    program: '/usr/bin/perl',
    args: ['-e', SCRIPT],
    input: Readable.from([formatOrder(order)]),
    output: async (from) => void (answer = (await json(from)) as typeof answer),
    ...(signal && { signal }),
  });
  const { refusal, options = '' } = answer;
  if (refusal === undefined) return options;
  throw new DomainError(refusal.needsEncoding === true ? 'encoding-required' : refusal.code, refusal.message);
}

/** The schemas of the values allow no tabs or newlines. */
function formatOrder(order: Readonly<Record<string, string | number | boolean | string[] | undefined>>): string {
  const fields = Object.entries(order).flatMap(([key, values = []]) =>
    [values].flat().map((value) => `${key}=${String(value)}`),
  );
  return `${fields.join('\t')}\n`;
}
