import { Alert, Checkbox } from '@patternfly/react-core';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../api/client.js';
import { ifMatch } from '../../api/outdated.js';
import { useTrackOperation } from '../../changes/changes.js';
import { texts } from '../../texts/index.js';
import { ActionButton } from '../../ui/action-button.js';
import { ConfirmDialog } from '../../ui/dialogs/confirm-dialog.js';
import { TextField } from '../../ui/dialogs/field.js';
import { FormDialog } from '../../ui/dialogs/form-dialog.js';
import { Fact } from '../../ui/fact.js';

type Settings = Pick<Schemas['RedundancyView'], 'spec' | 'revision'>;
const t = texts.tieBreaker;

const save = (revision: number, tieBreaker: Schemas['TieBreakerSpec'] | null) =>
  answerOf(
    api.PATCH('/api/v1/redundancy', { params: { header: ifMatch({ revision }) }, body: { spec: { tieBreaker } } }),
  );

interface FieldsProps {
  readonly pointer: string;
  readonly value: Schemas['TieBreakerSpec'];
  readonly onChange: (next: Schemas['TieBreakerSpec']) => void;
}

/** Explains the tie-breaker, and asks for the router and for consent to the risk. */
export function TieBreakerFields({ pointer, value, onChange }: FieldsProps): ReactElement {
  return (
    <>
      <p>{t.about}</p>
      <Alert isInline component="h2" variant="warning" title={t.riskTitle}>
        {t.risk}
      </Alert>
      <p>{t.witness}</p>
      <TextField
        isRequired
        label={t.address}
        help={t.addressHelp}
        pointer={`${pointer}/routerAddress`}
        value={value.routerAddress}
        onChange={(next) => onChange({ ...value, routerAddress: next.trim() })}
      />
      <Checkbox
        id="accepts-split-brain"
        label={t.accept}
        isChecked={value.acceptsSplitBrain}
        onChange={(_event, acceptsSplitBrain) => onChange({ ...value, acceptsSplitBrain })}
      />
    </>
  );
}

function TieBreakerDialog({ spec, revision, onClose }: Settings & { onClose: () => void }): ReactElement {
  const [chosen, setChosen] = useState({
    routerAddress: spec.tieBreaker?.routerAddress ?? '',
    acceptsSplitBrain: false,
  });
  const trackOperation = useTrackOperation();
  return (
    <FormDialog
      title={t.title}
      submit={texts.redundancy.save}
      isFit={chosen.acceptsSplitBrain}
      send={() => save(revision, chosen)}
      onDone={({ operation }) => trackOperation(operation)}
      onClose={onClose}
    >
      <TieBreakerFields pointer="/spec/tieBreaker" value={chosen} onChange={setChosen} />
    </FormDialog>
  );
}

/** Shows and changes the router that decides between two voters. */
export function TieBreaker({ spec, revision }: Settings): ReactElement {
  const [asked, setAsked] = useState<'set' | 'remove' | null>(null);
  const trackOperation = useTrackOperation();
  const close = (): void => setAsked(null);
  const offered = spec.tieBreaker === undefined ? (['set'] as const) : (['set', 'remove'] as const);
  return (
    <Fact term={t.title}>
      <p className="wrap">{spec.tieBreaker === undefined ? t.off : t.router(spec.tieBreaker.routerAddress)}</p>
      {offered.map((what) => (
        <ActionButton
          key={what}
          scope="cluster:write"
          variant="link"
          aria-label={`${t[what]}: ${t.title}`}
          onClick={() => setAsked(what)}
        >
          {t[what]}
        </ActionButton>
      ))}
      {asked === 'set' && <TieBreakerDialog spec={spec} revision={revision} onClose={close} />}
      {asked === 'remove' && (
        <ConfirmDialog
          title={t.title}
          about={t.removeWhy}
          submit={t.remove}
          send={() => save(revision, null)}
          onDone={({ operation }) => trackOperation(operation)}
          onClose={close}
        />
      )}
    </Fact>
  );
}
