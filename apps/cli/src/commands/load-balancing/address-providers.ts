import type { Command } from 'commander';
import type { Schemas } from '#libs/api-client';
import { kindOf } from '#libs/kinds';
import type { SessionOf } from '../../session.js';
import { fieldColumns, STATUS_COLUMNS } from '../../kinds/field-columns.js';
import { fieldFlags } from '../../kinds/field-flags.js';
import { addKindCommands } from '../../kinds/kind-commands.js';
import type { Column } from '../../output/table.js';
import type { Prompt } from '../../prompt.js';

const kind = kindOf('address-provider');
const columns: readonly Column<Schemas['AddressProviderView']>[] = [...fieldColumns(kind), ...STATUS_COLUMNS];

/** Adds `address-providers list | show | add | update | remove`. */
export function addAddressProviders(program: Command, sessionOf: SessionOf, prompt: Prompt): void {
  const noun = program.command('address-providers').description('manage the hosting providers that move floating IPs');
  addKindCommands(noun, sessionOf, { kind, columns, flags: fieldFlags(kind, prompt) });
}
