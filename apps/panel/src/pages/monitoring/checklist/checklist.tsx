import { useQuery } from '@tanstack/react-query';
import { Link, useNavigate } from '@tanstack/react-router';
import { useState, type ReactElement } from 'react';
import { texts } from '../../../texts/index.js';
import { ActionButton } from '../../../ui/action-button.js';
import { MissingPackages } from '../../../ui/missing-packages.js';
import { Loaded, Page } from '../../../ui/page.js';
import { StateLabel } from '../../../ui/state-label.js';
import { useNow } from '../../../ui/time.js';
import { ServiceForm } from '../../databases/database-services.js';
import { AuthorityForm } from '../../https/certificate-authorities.js';
import { AddressDialog } from '../../load-balancing/addresses/address-dialog.js';
import { AddSite } from '../../sites/add-site.js';
import { DestinationDialog } from '../../backups/cluster/destination-dialog.js';
import { StoreDialog } from '../../storage/store-dialog.js';
import './checklist.css';
import { hostingFactsQuery } from './facts.js';
import { type HostingFacts, judgeSteps, type Step, summarizeSteps } from './steps.js';

const t = texts.checklist;
const POLL_MS = 3_000;
const LOOKS = { done: 'up', waiting: 'applying', failed: 'down', open: 'unknown' } as const;

/** The page of each step, and the scope that its action needs. */
const PLACES = {
  cluster: { to: '/set-up', scope: 'cluster:write' },
  appServer: { to: '/nodes', scope: 'nodes:write' },
  store: { to: '/storage', scope: 'storage:write' },
  address: { to: '/addresses', scope: 'addresses:write' },
  database: { to: '/database-services', scope: 'storage:write' },
  authority: { to: '/certificate-authorities', scope: 'cluster:write' },
  site: { to: '/sites', scope: 'sites:write' },
  packages: { to: '/nodes', scope: 'nodes:write' },
  https: { to: '/sites', scope: 'sites:write' },
  backups: { to: '/backups', scope: 'backups:write' },
  kit: { to: '/backups', scope: 'backups:write' },
  dns: { to: '/dns/name-servers', scope: 'sites:write' },
  mail: { to: '/mail/service', scope: 'sites:write' },
} as const;

interface StepLineProps {
  readonly step: Step;
  readonly isNext: boolean;
  /** The site whose certificate the checklist waits for. */
  readonly siteId: string | undefined;
  readonly onStart: () => void;
}

function StepLine({ step: { id, state, reason, isOptional }, isNext, siteId, onStart }: StepLineProps): ReactElement {
  const { title, why, action } = t.steps[id];
  const details = { 'aria-label': t.detailsOf(title), children: t.details };
  return (
    <li aria-label={title}>
      <span className="checklist-state">
        <StateLabel state={LOOKS[state]} text={t.states[state === 'open' && isOptional ? 'optional' : state]} />
      </span>
      <div className="grow">
        <strong>{title}</strong>
        {isOptional && state !== 'open' && <span className="soft"> · {t.states.optional}</span>}
        {state !== 'done' && <div className="soft">{reason || why}</div>}
      </div>
      {state === 'open' && action !== null && (
        <ActionButton scope={PLACES[id].scope} size="sm" variant={isNext ? 'primary' : 'secondary'} onClick={onStart}>
          {action}
        </ActionButton>
      )}
      {state !== 'open' &&
        (id === 'https' && siteId !== undefined ? (
          <Link to="/sites/$siteId/$tab" params={{ siteId, tab: 'domains' }} {...details} />
        ) : (
          <Link to={PLACES[id].to} {...details} />
        ))}
    </li>
  );
}

function Steps({ facts }: { facts: HostingFacts }): ReactElement {
  const [started, setStarted] = useState<Step['id'] | null>(null);
  const navigate = useNavigate();
  const steps = judgeSteps(facts, useNow(60_000));
  const { progress, next } = summarizeSteps(steps);
  const close = (): void => setStarted(null);
  const dialogs: Partial<Record<Step['id'], ReactElement>> = {
    store: <StoreDialog isFirst onClose={close} />,
    address: <AddressDialog present={null} onClose={close} />,
    database: <ServiceForm present={null} onClose={close} />,
    authority: <AuthorityForm present={null} onClose={close} />,
    site: <AddSite onClose={close} />,
    backups: <DestinationDialog saved={facts.destination} onClose={close} />,
  };
  return (
    <>
      <p role="status" className="above">
        {progress}
      </p>
      <ol className="lines checklist">
        {steps.map((step) => (
          <StepLine
            key={step.id}
            step={step}
            isNext={step === next}
            siteId={facts.sites[0]?.id}
            onStart={() => (step.id in dialogs ? setStarted(step.id) : void navigate({ to: PLACES[step.id].to }))}
          />
        ))}
      </ol>
      {started !== null && dialogs[started]}
    </>
  );
}

/** The Sites → Checklist page. */
export function ChecklistPage(): ReactElement {
  const query = useQuery({ ...hostingFactsQuery, refetchInterval: POLL_MS });
  return (
    <Page title={t.title} about={t.about}>
      <MissingPackages />
      <Loaded query={query}>{(facts) => <Steps facts={facts} />}</Loaded>
    </Page>
  );
}
