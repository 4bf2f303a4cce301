import { AddressBookIcon } from '@patternfly/react-icons';
import { type ReactElement, useState } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { kindOf, parseContact } from '#libs/kinds';
import { KindForm } from '../../kinds/kind-form.js';
import { KindPage } from '../../kinds/kind-page.js';
import { texts } from '../../texts/index.js';
import { LinesField } from '../../ui/dialogs/lines-field.js';
import type { Column } from '../../ui/table/columns.js';
import { linesIn } from '../../ui/typed.js';

type Group = Schemas['SmsGroupView'];
const t = texts.smsGroups;

const COLUMNS: readonly Column<Group>[] = [
  { heading: t.name, value: ({ name }) => name, cell: ({ name }) => <strong>{name}</strong> },
  { heading: t.members, value: ({ spec }) => spec.members.length },
];

function GroupForm({ present, onClose }: { present: Group | null; onClose: () => void }): ReactElement {
  const [members, setMembers] = useState(
    present?.spec.members.map(({ number, name }) => (name === '' ? number : `${number}, ${name}`)).join('\n') ?? '',
  );
  return (
    <KindForm
      kind={kindOf('sms-group')}
      words={t}
      present={present}
      spec={{ members: linesIn(members).map(parseContact) }}
      onClose={onClose}
    >
      <LinesField
        label={t.members}
        help={t.membersHelp}
        rows={6}
        value={members}
        onChange={setMembers}
        pointer="/spec/members"
      />
    </KindForm>
  );
}

export function SmsGroupsPage(): ReactElement {
  return (
    <KindPage
      kind={kindOf('sms-group')}
      words={t}
      icon={AddressBookIcon}
      columns={COLUMNS}
      form={(present, onClose) => <GroupForm present={present} onClose={onClose} />}
    />
  );
}
