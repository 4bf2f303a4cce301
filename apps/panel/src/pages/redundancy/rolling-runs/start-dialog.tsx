import { Alert, Spinner } from '@patternfly/react-core';
import { useQuery } from '@tanstack/react-query';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../../api/client.js';
import { nodesQuery } from '../../../api/machines.js';
import { texts } from '../../../texts/index.js';
import { Ticks } from '../../../ui/dialogs/choices.js';
import { TextField } from '../../../ui/dialogs/field.js';
import { FormDialog } from '../../../ui/dialogs/form-dialog.js';
import { MoreSettings } from '../../../ui/dialogs/more-settings.js';
import { ProblemCard } from '../../../ui/problem-card.js';
import { NO_PACKAGES, PackageUpload } from './package-upload.js';
import { RunOptionFields, type RunOptions, Tick } from './run-options.js';
import { PlannedSteps } from './run-steps.js';

const t = texts.rolling;
const VERSION = /^\d+\.\d+\.\d+$/;

interface StartDialogProps {
  readonly kind: Schemas['RollingRunKind'];
  readonly onDone: () => void;
  readonly onClose: () => void;
}

const startRun = (
  body: Schemas['StartRollingRun'],
  dryRun: boolean,
): Promise<{ object: Schemas['RollingRunView'] | null }> =>
  answerOf(api.POST('/api/v1/rolling-run', { params: { query: { dryRun } }, body }));

/** Shows the plan for the chosen nodes, and starts the run. */
export function StartDialog({ kind, onDone, onClose }: StartDialogProps): ReactElement {
  const nodes = (useQuery(nodesQuery).data?.items ?? []).filter(({ status }) => status.membership === 'member');
  const [chosenIds, setChosenIds] = useState<readonly string[] | null>(null);
  const [version, setVersion] = useState('');
  const [chosen, setChosen] = useState(NO_PACKAGES);
  const [options, setOptions] = useState<RunOptions>({});
  const [acceptedOutages, setAcceptedOutages] = useState('');
  const isVersionFit = version === '' || VERSION.test(version);
  const packageIds = chosen.packages.map(({ id }) => id);
  const hasPackages = packageIds.length > 0;
  const wish = {
    kind,
    manual: options.manual ?? false,
    ...(chosenIds === null ? {} : { nodeIds: [...chosenIds] }),
    ...(hasPackages ? { packageIds } : version === '' ? {} : { version }),
  };
  const isPlannable = chosen.isComplete && (hasPackages || isVersionFit) && chosenIds?.length !== 0;
  const { data, error, isLoading } = useQuery({
    queryKey: ['preview', 'rolling-run', wish],
    queryFn: () => startRun(wish, true),
    enabled: isPlannable,
    gcTime: 0,
    retry: false,
  });
  const plan = isPlannable ? (data?.object ?? null) : null;
  // An acceptance holds only for the outages that were shown when it was given.
  const outages = plan?.steps.flatMap(({ name, outages: own }) => own.map((one) => `${name} ${one}`)).join('\n') ?? '';
  const acceptOutage = outages !== '' && outages === acceptedOutages;
  return (
    <FormDialog
      title={t.kinds[kind]}
      about={t.how[kind]}
      submit={t.start[kind]}
      isFit={plan?.obstacles.length === 0 && (outages === '' || acceptOutage)}
      send={() => startRun({ ...wish, ...options, acceptOutage }, false)}
      last={
        outages !== '' && (
          <Tick
            label={t.acceptOutage}
            isChecked={acceptOutage}
            onChange={(is) => setAcceptedOutages(is ? outages : '')}
          />
        )
      }
      onDone={onDone}
      onClose={onClose}
    >
      {kind === 'upgrade' && <PackageUpload chosen={chosen} onChange={setChosen} />}
      <Ticks
        label={t.nodes}
        options={nodes.map(({ id, name }) => [id, name] as const)}
        chosen={chosenIds ?? nodes.map(({ id }) => id)}
        onChange={setChosenIds}
      />
      {kind === 'upgrade' && !hasPackages && (
        <TextField
          label={t.version}
          help={t.versionHelp}
          value={version}
          fault={isVersionFit ? null : t.versionFault}
          onChange={(next) => setVersion(next.trim())}
        />
      )}
      {isLoading && <Spinner size="md" aria-label={texts.common.loading} />}
      {error !== null && <ProblemCard error={error} />}
      {plan !== null && plan.obstacles.length > 0 && (
        <Alert isInline component="h2" variant="danger" title={t.cannotStart}>
          {plan.obstacles.join(' ')}
        </Alert>
      )}
      {plan !== null && <PlannedSteps run={plan} />}
      <MoreSettings>
        <RunOptionFields options={options} onChange={setOptions} />
      </MoreSettings>
    </FormDialog>
  );
}
