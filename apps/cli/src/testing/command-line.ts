import type { Command } from 'commander';
import { buildCli } from '../cli.js';
import type { CliWorld } from '../session.js';
import { run } from '../run.js';

/** An environment without a terminal or a manager, for specs that only inspect the commands. */
export const QUIET_WORLD: CliWorld = {
  environment: {},
  streams: { out: () => undefined, err: () => undefined },
  prompt: { isInteractive: false, secret: () => Promise.resolve(''), confirm: () => Promise.resolve(false) },
  sleep: () => Promise.resolve(),
};

interface ParsedCommandLine {
  readonly path: readonly string[];
  readonly args: readonly unknown[];
  readonly options: object;
}

/** Parses arguments with the real command definitions, without running the action. Throws on invalid usage. */
export function parseCommandLine(args: readonly string[]): ParsedCommandLine {
  const calls: ParsedCommandLine[] = [];
  const replaceActions = (command: Command, path: readonly string[]): void => {
    for (const child of command.commands) replaceActions(child, [...path, child.name()]);
    if (command.commands.length > 0) return;
    command.action(() => void calls.push({ path, args: command.processedArgs, options: command.opts() }));
  };
  const program = buildCli(QUIET_WORLD);
  replaceActions(program, [program.name()]);
  program.parse(args, { from: 'user' });
  const [call] = calls;
  if (call === undefined) throw new Error(`No command ran for: ${args.join(' ')}`);
  return call;
}

/** Returns what `--help` prints after these arguments. */
export async function printHelp(args: readonly string[]): Promise<string> {
  let help = '';
  await run([...args, '--help'], {
    ...QUIET_WORLD,
    streams: { ...QUIET_WORLD.streams, out: (text) => void (help += text) },
  });
  return help;
}
