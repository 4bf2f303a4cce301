import { Alert, Checkbox, Spinner } from '@patternfly/react-core';
import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { type ReactElement, useState } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../api/client.js';
import { texts } from '../../texts/index.js';
import { TextField } from '../../ui/dialogs/field.js';
import { FormDialog } from '../../ui/dialogs/form-dialog.js';
import { ProblemCard } from '../../ui/problem-card.js';
import { useToasts } from '../../ui/toasts/toasts.js';

const t = texts.recovery;

function Plan({ plan }: { plan: Schemas['RecoveryPlanView'] }): ReactElement {
  const { parts, addedRoles, heldSiteCount, warnings } = plan;
  const lines = [
    ...parts.map(({ kind, name, detail }) => `${t.kinds[kind]} ${name}: ${detail}`),
    ...(addedRoles.length === 0 ? [] : [t.addedRoles(addedRoles.join(', '))]),
    ...(heldSiteCount === 0 ? [] : [t.heldSites(heldSiteCount)]),
    ...warnings,
  ];
  return (
    <Alert
      isInline
      component="h2"
      variant={warnings.length === 0 ? 'info' : 'warning'}
      title={parts.length === 0 ? t.nothing : t.plan}
    >
      <ul className="lines">
        {lines.map((line) => (
          <li key={line}>{line}</li>
        ))}
      </ul>
    </Alert>
  );
}

/** Shows what a node would take over from removed nodes, and starts the recovery. */
export function RecoverDialog({ node, onClose }: { node: Schemas['NodeView']; onClose: () => void }): ReactElement {
  const [day, setDay] = useState('');
  const [acceptDataLoss, setAcceptDataLoss] = useState(false);
  const { trackOperation } = useToasts();
  const body = { acceptDataLoss, ...(day === '' ? {} : { day }) };
  const send = (dryRun: boolean) =>
    answerOf(api.POST('/api/v1/nodes/{id}/recovery', { params: { path: { id: node.id }, query: { dryRun } }, body }));
  const preview = useQuery({
    queryKey: ['preview', 'recovery', node.id, body],
    queryFn: () => send(true),
    placeholderData: keepPreviousData,
    gcTime: 0,
  });
  const plan = preview.data?.object ?? null;
  return (
    <FormDialog
      title={t.title(node.name)}
      about={t.about}
      submit={t.submit}
      isDanger={acceptDataLoss}
      isFit={plan !== null && plan.parts.length > 0}
      send={() => send(false)}
      onDone={({ operation }) => trackOperation(operation)}
      onClose={onClose}
    >
      {preview.isPending && <Spinner size="md" aria-label={t.planning} />}
      {preview.error !== null && <ProblemCard error={preview.error} />}
      {plan !== null && <Plan plan={plan} />}
      <TextField label={t.day} help={t.dayHelp} type="date" value={day} onChange={setDay} pointer="/day" />
      <Checkbox
        id="recovery-accept-data-loss"
        label={t.acceptDataLoss}
        description={t.acceptDataLossHelp}
        isChecked={acceptDataLoss}
        onChange={(_, isOn) => setAcceptDataLoss(isOn)}
      />
    </FormDialog>
  );
}
