import { useState, type ReactElement, type ReactNode } from 'react';
import { objectClient } from '#libs/api-client/browser';
import type { ListedKind } from '#libs/kinds';
import { answerOf, api } from '../api/client.js';
import { Outdated, type Shared } from '../api/outdated.js';
import { useTrackOperation } from '../changes/changes.js';
import { isTakenElsewhere } from '../changes/insistence.js';
import { useTwoEditors } from '../changes/two-editors.js';
import { texts } from '../texts/index.js';
import { TextField } from '../ui/dialogs/field.js';
import { FormDialog, type Attempt } from '../ui/dialogs/form-dialog.js';
import { MoreSettings } from '../ui/dialogs/more-settings.js';
import { useTags } from '../ui/dialogs/use-tags.js';
import { useToasts } from '../ui/toasts/toasts.js';
import { toObjectName } from './object-name.js';

interface KindFormProps<Spec> {
  readonly kind: ListedKind;
  /** The id of the site that will own a new object. */
  readonly siteId?: string;
  readonly words: {
    readonly addTitle: string;
    readonly editTitle: (name: string) => string;
    readonly name: string;
    readonly nameHelp?: string;
  };
  /** The object to edit, or null to create one. */
  readonly present: (Shared & { readonly name: string }) | null;
  /** The name, if it follows from other fields. The form then does not ask for one. */
  readonly fixedName?: string;
  /** Makes the name optional. What the user types is then turned into a valid name. */
  readonly suggestedName?: string;
  readonly spec: Spec;
  readonly isFit?: boolean;
  /** Reads the fields that are only available asynchronously, such as the contents of a chosen file. */
  readonly readMore?: () => Promise<Partial<Spec>>;
  /** Creates something that the new object depends on. Until then, the form cannot be checked with a dry run. */
  readonly prepare?: () => Promise<void>;
  readonly onSaved?: () => void;
  readonly onClose: () => void;
  readonly children: ReactNode;
  /** Rarely changed fields, which are shown in a collapsed section. */
  readonly more?: ReactNode;
}

/** The common dialog for creating or editing an object of any kind. */
export function KindForm<Spec extends object>(props: KindFormProps<Spec>): ReactElement {
  const { kind, siteId, words, present, spec, isFit = true, readMore, onSaved, onClose, children, more } = props;
  const [name, setName] = useState(present?.name ?? (kind.isSingle === true ? kind.exampleName : ''));
  const { suggestedName } = props;
  const typedName = suggestedName === undefined ? name.trim() : toObjectName(name) || suggestedName;
  const body = { name: props.fixedName ?? typedName, spec };
  const [tags, tagsInput] = useTags(present);
  const { dialog, patchOf } = useTwoEditors(present, { ...body, tags });
  const trackOperation = useTrackOperation();
  const toasts = useToasts();
  const client = objectClient(api, kind.path);
  const save = async (attempt: Attempt) => {
    await props.prepare?.();
    const read = await readMore?.();
    const query = { dryRun: attempt.dryRun, ...(isTakenElsewhere(attempt.over) && { insistOnAddresses: true }) };
    if (present !== null) {
      const patch = patchOf(attempt);
      const params = { ...patch.params, query };
      return answerOf(client.patch({ params, body: { ...patch.body, spec: { ...patch.body.spec, ...read } } }));
    }
    const params = { query };
    return answerOf(
      client.create({ params, body: { site: siteId, name: body.name, tags, spec: { ...spec, ...read } } }),
    );
  };
  return (
    <FormDialog
      {...dialog}
      insist={{
        codes: [...dialog.insist.codes, 'address-in-use'],
        text: (code) => (code === 'address-in-use' ? texts.wizard.useAnyway : texts.changes.both),
        only: (error) => error instanceof Outdated || isTakenElsewhere(error),
      }}
      title={present === null ? words.addTitle : words.editTitle(present.name)}
      submit={texts.kinds.save}
      isFit={body.name !== '' && isFit}
      send={save}
      {...(props.prepare === undefined && { trial: save })}
      onDone={({ operation, hint }) => {
        trackOperation(operation);
        onSaved?.();
        if (hint !== undefined) toasts.notify(body.name, hint);
      }}
      onClose={onClose}
    >
      {props.fixedName === undefined && kind.isSingle !== true && (
        <TextField
          label={words.name}
          help={typedName === name.trim() ? words.nameHelp : texts.kinds.savedAs(typedName)}
          value={name}
          onChange={setName}
          pointer="/name"
          isRequired={suggestedName === undefined}
          autoFocus
        />
      )}
      {children}
      {(more ?? tagsInput) !== undefined && (
        <MoreSettings>
          {more}
          {tagsInput}
        </MoreSettings>
      )}
    </FormDialog>
  );
}
