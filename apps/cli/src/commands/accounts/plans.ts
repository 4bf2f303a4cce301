import type { Command } from 'commander';
import { kindOf } from '#libs/kinds';
import type { SessionOf } from '../../session.js';
import { fieldColumns } from '../../kinds/field-columns.js';
import { fieldFlags } from '../../kinds/field-flags.js';
import { addKindCommands } from '../../kinds/kind-commands.js';
import type { Prompt } from '../../prompt.js';

/** Adds `plans list | show | add | update | remove`. */
export function addPlans(program: Command, sessionOf: SessionOf, prompt: Prompt): void {
  const kind = kindOf('plan');
  const noun = program.command('plans').description('manage the plans that limit accounts');
  addKindCommands(noun, sessionOf, { kind, columns: fieldColumns(kind), flags: fieldFlags(kind, prompt) });
}
