import { type Command } from 'commander';
import { type Schemas } from '#libs/api-client';
import { kindOf, parseContact } from '#libs/kinds';
import { type ControlledOptions } from '../../change.js';
import type { SessionOf } from '../../session.js';
import { UsageError } from '../../exit-codes.js';
import { addKindCommands } from '../../kinds/kind-commands.js';
import { many } from '../../options.js';
import { type Column } from '../../output/table.js';

type Group = Schemas['SmsGroupView'];

interface GroupOptions extends ControlledOptions {
  readonly member?: string[];
  readonly removeMember?: string[];
}

const COLUMNS: readonly Column<Group>[] = [
  { heading: 'NAME', cell: ({ name }) => name },
  { heading: 'MEMBERS', cell: ({ spec }) => spec.members.length },
];

/** Adds `sms groups list | show | add | update | remove`. */
export function addSmsGroups(sms: Command, sessionOf: SessionOf): void {
  addKindCommands<Group, Group, GroupOptions>(sms.command('groups').description('manage contact groups'), sessionOf, {
    kind: kindOf('sms-group'),
    columns: COLUMNS,
    flags: {
      declare: (command, verb) => {
        command.option(
          '--member <contact>',
          'add a number with an optional name, such as "+447700900123 On call"; may be repeated',
          many,
        );
        if (verb !== 'add')
          command.option('--remove-member <number>', 'remove a number in international format; may be repeated', many);
      },
      toSpec: ({ options: { member = [], removeMember = [] }, present }) => {
        const members = new Map(present?.spec.members.map((one) => [one.number, one]));
        for (const number of removeMember)
          if (!members.delete(`+${number.replaceAll(/\D/g, '')}`))
            throw new UsageError(`The group has no member ${number}.`);
        const isChanged = member.length + removeMember.length > 0;
        return Promise.resolve(isChanged ? { members: [...members.values(), ...member.map(parseContact)] } : {});
      },
      example: '--member +447700900123',
    },
  });
}
