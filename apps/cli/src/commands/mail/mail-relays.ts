import type { Command } from 'commander';
import { kindOf } from '#libs/kinds';
import type { SessionOf } from '../../session.js';
import { fieldColumns } from '../../kinds/field-columns.js';
import { fieldFlags } from '../../kinds/field-flags.js';
import { addKindCommands } from '../../kinds/kind-commands.js';
import type { Prompt } from '../../prompt.js';

const kind = kindOf('mail-relay');

/** Adds `mail relays list | show | add | update | remove`. */
export function addMailRelayVerbs(noun: Command, sessionOf: SessionOf, prompt: Prompt): void {
  addKindCommands(noun, sessionOf, { kind, columns: fieldColumns(kind), flags: fieldFlags(kind, prompt) });
}
