import { Checkbox } from '@patternfly/react-core';
import { useEffect, useId, useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { kindOf } from '#libs/kinds';
import { KindForm } from '../../../kinds/kind-form.js';
import { texts } from '../../../texts/index.js';
import { TextField } from '../../../ui/dialogs/field.js';
import { PemField } from '../../../ui/dialogs/pem-field.js';
import { oneTimePassword } from '../../../ui/secret/one-time-password.js';
import { SecretDialog } from '../../../ui/secret/secret-dialog.js';

const t = texts.uploads;
const kind = kindOf('upload-account');
const words = { ...texts.kinds.of(kind), name: texts.kinds.name };

interface UploadAccountFormProps {
  readonly site: Schemas['SiteView'];
  readonly present: Schemas['UploadAccountView'] | null;
  readonly onClose: () => void;
}

/** Adds or edits an upload account. If a new account needs a password and has none, one is generated and shown once. */
export function UploadAccountForm({ site, present, onClose }: UploadAccountFormProps): ReactElement {
  const id = useId();
  const [keys, setKeys] = useState(present?.spec.publicKeys.join('\n') ?? '');
  const [typed, setTyped] = useState('');
  const [isPasswordRemoved, setPasswordRemoved] = useState(false);
  const [ftps, setFtps] = useState(present?.spec.ftps ?? false);
  const [generated] = useState(oneTimePassword);
  const [isSaved, setSaved] = useState(false);
  const [isClosed, setClosed] = useState(false);
  const isGenerated = present === null && typed === '' && (ftps || keys.trim() === '');
  const mustShowPassword = isSaved && isGenerated;
  useEffect(() => {
    if (isClosed && !mustShowPassword) onClose();
  }, [isClosed, mustShowPassword, onClose]);
  if (mustShowPassword) {
    const secrets = { [t.password]: generated };
    return <SecretDialog title={words.addTitle} why={texts.kinds.secretWhy} secrets={secrets} onClose={onClose} />;
  }
  const entered = typed === '' ? null : typed;
  return (
    <KindForm
      kind={kind}
      siteId={site.id}
      present={present}
      words={{ ...words, nameHelp: t.nameHelp(site.name) }}
      spec={{ publicKeys: [keys], password: isGenerated ? generated : isPasswordRemoved ? '' : entered, ftps }}
      onSaved={() => setSaved(true)}
      onClose={() => setClosed(true)}
    >
      <PemField
        label={t.publicKeys}
        help={t.publicKeysHelp}
        pointer="/spec/publicKeys"
        value={keys}
        onChange={setKeys}
      />
      {!isPasswordRemoved && (
        <TextField
          label={t.password}
          help={present === null ? t.newPasswordHelp : t.passwordHelp}
          pointer="/spec/password"
          type="password"
          value={typed}
          onChange={setTyped}
        />
      )}
      {present?.status.hasPassword === true && (
        <Checkbox
          id={`${id}-remove`}
          label={t.removePassword}
          isChecked={isPasswordRemoved}
          onChange={(_event, isOn) => setPasswordRemoved(isOn)}
        />
      )}
      <Checkbox
        id={`${id}-ftps`}
        label={t.allowFtps}
        description={t.allowFtpsHelp}
        isChecked={ftps}
        onChange={(_event, isOn) => setFtps(isOn)}
      />
    </KindForm>
  );
}
