import { Button } from '@patternfly/react-core';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../api/client.js';
import { texts } from '../../texts/index.js';
import { TextField } from '../../ui/dialogs/field.js';
import { FormDialog } from '../../ui/dialogs/form-dialog.js';
import { LinesField } from '../../ui/dialogs/lines-field.js';
import { MoreSettings } from '../../ui/dialogs/more-settings.js';
import { TieBreakerFields } from '../redundancy/tie-breaker.js';
import { Tick } from '../redundancy/rolling-runs/run-options.js';
import { AddressFields } from './address-fields.js';
import { Remarks } from '../../ui/remarks.js';
import { Steps } from './steps.js';

type Request = Schemas['StartHaRun'];
type Run = Schemas['HaRunView'];
const t = texts.twoServers;

interface WizardProps {
  readonly title: string;
  readonly requirements: Schemas['HaRequirementsView'];
  readonly replacesNodeId?: string;
  readonly onDone: () => void;
  readonly onClose: () => void;
}

const startRun = (body: Request, dryRun: boolean): Promise<Run> =>
  answerOf(api.POST('/api/v1/high-availability', { params: { query: { dryRun } }, body }));

function TieBreakerChoice({
  request,
  onChange,
}: {
  request: Request;
  onChange: (next: Request) => void;
}): ReactElement {
  const { tieBreaker, ...others } = request;
  const choose = (next: Schemas['TieBreakerSpec']): void => onChange({ ...others, tieBreaker: next });
  return (
    <>
      <Tick
        label={t.tieBreaker}
        isChecked={tieBreaker !== undefined}
        onChange={(is) => (is ? choose({ routerAddress: '', acceptsSplitBrain: false }) : onChange(others))}
      />
      {tieBreaker !== undefined && <TieBreakerFields pointer="/tieBreaker" value={tieBreaker} onChange={choose} />}
    </>
  );
}

function ReplicationNetworkField(props: {
  keptNetwork: string | null;
  request: Request;
  onChange: (next: Request) => void;
}): ReactElement {
  const { keptNetwork, request, onChange } = props;
  // A request without the field keeps the network of the latest run, so an emptied field is sent as null.
  const { replicationNetwork = keptNetwork } = request;
  return (
    <TextField
      label={t.replicationNetwork}
      help={t.replicationNetworkHelp}
      pointer="/replicationNetwork"
      value={replicationNetwork ?? ''}
      onChange={(next) => onChange({ ...request, replicationNetwork: next.trim() || null })}
    />
  );
}

function HostFields(props: {
  requirements: WizardProps['requirements'];
  request: Request;
  onChange: (next: Request) => void;
}): ReactElement {
  const { requirements, request, onChange } = props;
  const { isPaired, needsStoreDevice } = requirements;
  const isReplacement = request.replacesNodeId !== undefined;
  const hasNewHost = isReplacement || !isPaired;
  const bind = (field: 'joinKey' | 'witnessKey' | 'name' | 'witnessName' | 'storeDevice') => {
    const { [field]: value = '', ...others } = request;
    const change = (next: string): void => onChange(next === '' ? others : { ...others, [field]: next });
    return { label: t[field], pointer: `/${field}`, value, onChange: change };
  };
  return (
    <>
      {hasNewHost && <LinesField {...bind('joinKey')} help={t.joinKeyHelp} />}
      {!isReplacement && <LinesField {...bind('witnessKey')} help={t.witnessKeyHelp} />}
      {!isReplacement && <TieBreakerChoice request={request} onChange={onChange} />}
      <AddressFields requirements={requirements} request={request} onChange={onChange} />
      {needsStoreDevice && <TextField {...bind('storeDevice')} placeholder="/dev/vdb" />}
      <ReplicationNetworkField keptNetwork={requirements.replicationNetwork} request={request} onChange={onChange} />
      <Tick
        label={t.drill}
        isChecked={request.skipDrill !== true}
        onChange={(is) => onChange({ ...request, skipDrill: !is })}
      />
      <MoreSettings>
        {hasNewHost && <TextField {...bind('name')} help={t.nameHelp} />}
        {!isReplacement && <TextField {...bind('witnessName')} help={t.nameHelp} />}
      </MoreSettings>
    </>
  );
}

/** Asks for the hosts, shows the plan of a dry run, and starts the run. */
export function Wizard({ title, requirements, replacesNodeId, onDone, onClose }: WizardProps): ReactElement {
  const [request, setRequest] = useState<Request>(replacesNodeId === undefined ? {} : { replacesNodeId });
  const [plan, setPlan] = useState<Run | null>(null);
  const [acceptWarnings, setAcceptWarnings] = useState(false);
  if (plan === null) {
    return (
      <FormDialog
        key="hosts"
        staysOpen
        title={title}
        about={t.hostsWhy}
        submit={t.check}
        isFit={request.tieBreaker?.acceptsSplitBrain !== false}
        send={() => startRun(request, true)}
        onDone={setPlan}
        onClose={onClose}
      >
        <HostFields requirements={requirements} request={request} onChange={setRequest} />
      </FormDialog>
    );
  }
  const { obstacles, warnings } = plan;
  const goBack = (): void => {
    setPlan(null);
    setAcceptWarnings(false);
  };
  return (
    <FormDialog
      key="plan"
      title={title}
      about={t.planWhy}
      submit={t.start}
      isFit={obstacles.length === 0 && (warnings.length === 0 || acceptWarnings)}
      send={() => startRun({ ...request, acceptWarnings }, false)}
      last={
        warnings.length > 0 && <Tick label={t.acceptWarnings} isChecked={acceptWarnings} onChange={setAcceptWarnings} />
      }
      extra={
        <Button variant="secondary" onClick={goBack}>
          {t.back}
        </Button>
      }
      onDone={onDone}
      onClose={onClose}
    >
      {/* The plan has no control, so it needs the focus itself to be scrolled with the keyboard. */}
      <div className="stack" tabIndex={0}>
        {plan.network !== undefined && <p>{plan.network}</p>}
        <Remarks variant="danger" title={t.cannotStart} lines={obstacles} />
        <Remarks variant="warning" title={t.warnings} lines={warnings} />
        {obstacles.length === 0 && <Steps run={plan} />}
      </div>
    </FormDialog>
  );
}
