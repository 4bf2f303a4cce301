import type { ReactElement } from 'react';
import { texts } from '../../../texts/index.js';
import { Field } from '../../../ui/dialogs/field.js';
import { LinesField } from '../../../ui/dialogs/lines-field.js';
import { ROLES, type Role } from './source-draft.js';

const t = texts.userSources;

interface RoleFieldsProps {
  /** The JSON pointer of the roles, such as `/spec/ldap/roles`. */
  readonly pointer: string;
  readonly roles: Readonly<Record<Role, string>>;
  readonly onChange: (roles: Readonly<Record<Role, string>>) => void;
}

/** The fields that assign user groups to each role. */
export function RoleFields({ pointer, roles, onChange }: RoleFieldsProps): ReactElement {
  return (
    <Field label={t.roles} help={t.rolesWhy} pointer={pointer}>
      {({ describedBy }) => (
        <div role="group" aria-label={t.roles} aria-describedby={describedBy}>
          {ROLES.map((role) => (
            <LinesField
              key={role}
              label={t.groups[role]}
              pointer={`${pointer}/${role}`}
              value={roles[role]}
              onChange={(value) => onChange({ ...roles, [role]: value })}
            />
          ))}
        </div>
      )}
    </Field>
  );
}
