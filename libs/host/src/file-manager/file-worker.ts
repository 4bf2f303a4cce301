import { FILE_LIMITS, type FileOrder } from '#libs/contracts';
import { startCheaply } from '../command/spawn-runner.js';
import type { StartedProgram } from '../command/start-program.js';
import { embedFile } from '../files/embed-file.js';
import { type CommandLine, wrapCommand } from '../processes/run-as.js';

const PARTS = [
  embedFile(import.meta.url, './common.pl'),
  embedFile(import.meta.url, './contents.pl'),
  embedFile(import.meta.url, './entries.pl'),
  embedFile(import.meta.url, './archives.pl'),
];
const SCRIPT = `${PARTS.map((part) => `{\n${part}}\n`).join('')}serve();`;

export interface FileArea {
  /** Makes a command start in the area's top directory, as the area's user. */
  readonly enter: (command: CommandLine) => CommandLine;
  /** The mode of uploaded files, in octal. */
  readonly newMode: string;
  /** The share of the free space that one upload may use. */
  readonly usableShare: number;
}

/** Starts the program that performs the order. Its standard streams continue the protocol of `FILES_PATH`. */
export function startFileWorker(order: FileOrder, { enter, ...terms }: FileArea): StartedProgram {
  const command = enter({ program: '/usr/bin/perl', args: ['-e', SCRIPT] });
  const { program, args } = wrapCommand(command, { deathSignal: 'TERM' });
  const worker = startCheaply(program, args);
  // The schema of an order allows no tabs or newlines.
  const fields = Object.entries({ ...order, ...terms, versionedBytes: FILE_LIMITS.versionedBytes }).flatMap(
    ([key, values]) => [values].flat().map((value) => `${key}=${String(value)}`),
  );
  worker.stdin.on('error', () => undefined).write(`${fields.join('\t')}\n`);
  return worker;
}
