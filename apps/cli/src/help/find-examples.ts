import type { Command } from 'commander';
import { EXAMPLES } from './examples.js';

/**
 * The help of a command with subcommands shows one example per subcommand, but no more than this number of examples.
 */
const GROUP_EXAMPLES_MAX = 5;
/** The commands whose examples appear at the end of `directorate --help`. */
const FEATURED = ['login', 'health', 'nodes', 'virtual-services', 'apply'];

/** Returns the program and its subcommands down to `command`. */
const listLineage = (command: Command): Command[] =>
  command.parent === null ? [command] : [...listLineage(command.parent), command];

/** Returns the example command lines for a command. */
export function findExamples(command: Command): string[] {
  if (command.commands.length > 0) {
    const shown = command.commands.filter((child) => command.parent !== null || FEATURED.includes(child.name()));
    return shown.flatMap((child) => findExamples(child).slice(0, 1)).slice(0, GROUP_EXAMPLES_MAX);
  }
  const names = listLineage(command).map((one) => [one.name(), ...one.aliases()]);
  return EXAMPLES.map((example) => `directorate ${example}`).filter((line) => {
    const words = line.split(' ');
    return names.every((accepted, index) => accepted.includes(words[index] ?? ''));
  });
}

/** Renders the section of examples that ends the help of a command. */
export function renderExamples(command: Command): string {
  const lines = findExamples(command).map((line) => `  ${line}`);
  return lines.length === 0 ? '' : ['', 'Examples:', ...lines].join('\n');
}
