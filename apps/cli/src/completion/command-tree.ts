import type { Command, Option } from 'commander';
import { findExamples } from '../help/find-examples.js';

/** One option of a command. */
export interface OptionInfo {
  /** All spellings of the option, such as `-o` and `--output`. */
  readonly flags: readonly string[];
  /** The option as shown in the help, such as `-o, --output <format>`. */
  readonly usage: string;
  readonly description: string;
  readonly takesValue: boolean;
  readonly choices: readonly string[];
}

/** A command with its subcommands. */
export interface CommandInfo {
  readonly name: string;
  readonly aliases: readonly string[];
  /** The command names from the program down to this command. */
  readonly path: readonly string[];
  readonly usage: string;
  readonly description: string;
  readonly options: readonly OptionInfo[];
  readonly examples: readonly string[];
  readonly children: readonly CommandInfo[];
}

const infoOf = ({ short, long, flags, description, required, optional, argChoices }: Option): OptionInfo => ({
  flags: [short, long].filter((flag): flag is string => flag !== undefined),
  usage: flags,
  description,
  takesValue: required || optional,
  choices: argChoices ?? [],
});

/** Converts commander's visible commands and options to plain data. */
export function commandTree(command: Command, above: readonly string[] = []): CommandInfo {
  const path = [...above, command.name()];
  const help = command.createHelp();
  const args = command.registeredArguments.map((argument) => {
    const word = argument.variadic ? `${argument.name()}...` : argument.name();
    return argument.required ? `<${word}>` : `[${word}]`;
  });
  const below = command.commands.length > 0 ? ['<command>'] : [];
  return {
    name: command.name(),
    aliases: command.aliases(),
    path,
    description: command.description(),
    usage: [...path, ...args, ...below].join(' '),
    options: help.visibleOptions(command).map(infoOf),
    examples: findExamples(command),
    children: help
      .visibleCommands(command)
      .filter((child) => child.name() !== 'help')
      .map((child) => commandTree(child, path)),
  };
}

/** Lists a command and all its subcommands, in the order of the help. */
export function allCommands(root: CommandInfo): CommandInfo[] {
  return [root, ...root.children.flatMap(allCommands)];
}
