import { useQuery } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import { answerOf, api } from '../../../api/client.js';
import type { Control } from '../../../changes/edits.js';
import { KernelSteps } from '../../../changes/plan.js';
import { texts } from '../../../texts/index.js';
import { ConfirmDialog } from '../../../ui/dialogs/confirm-dialog.js';
import { Loaded } from '../../../ui/page.js';
import type { PolicyChange } from './policy-form.js';

const t = texts.policyPage;

interface MakeDefaultDialogProps {
  readonly name: string;
  readonly onClose: () => void;
  readonly onDone: (answer: PolicyChange) => void;
}

/** Makes a policy the default, after showing which running services that changes. */
export function MakeDefaultDialog({ name, onClose, onDone }: MakeDefaultDialogProps): ReactElement {
  const send = (query: Control) =>
    answerOf(
      api.PUT('/api/v1/policies/default', { params: { header: { 'If-Match': '*' }, query }, body: { policy: name } }),
    );
  const trial = useQuery({
    queryKey: ['preview', 'default-policy', name],
    queryFn: () => send({ dryRun: true, confirmBlastRadius: true }),
    retry: false,
  });
  return (
    <ConfirmDialog
      title={t.defaultTitle(name)}
      size="medium"
      submit={t.makeDefault}
      isReady={trial.data !== undefined}
      isFit={!trial.isError}
      insist={{ codes: ['blast-radius'], text: texts.changes.insist }}
      send={({ over }) => send(over === null ? {} : { confirmBlastRadius: true })}
      onClose={onClose}
      onDone={onDone}
    >
      <p>{t.defaultWhy}</p>
      <Loaded query={trial}>
        {({ impact, plan }) => {
          const names = impact?.services.map((service) => service.name) ?? [];
          if (names.length === 0) return <p>{t.defaultChangesNone}</p>;
          return (
            <>
              <p>{t.defaultChanges(names)}</p>
              <KernelSteps plan={plan ?? []} />
            </>
          );
        }}
      </Loaded>
    </ConfirmDialog>
  );
}
