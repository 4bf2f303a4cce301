import { Alert, AlertActionLink, Button, Form, Title } from '@patternfly/react-core';
import { useMutation } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import { useState, type ReactElement, type ReactNode } from 'react';
import { ApiProblem } from '#libs/api-client/browser';
import { useMay, useSession } from '../../api/session.js';
import { CheckForm } from '../../load-balancing/checks/check-form.js';
import { useChanges, useTrackOperation } from '../../changes/changes.js';
import { withinOf } from '../../changes/edit-dialog.js';
import { isTakenElsewhere } from '../../changes/insistence.js';
import { PolicyChoice, SchedulingFields, SettingSource } from '../../load-balancing/balancing-fields.js';
import { withoutSecrets } from '../../load-balancing/checks/checks.js';
import { findPolicy, persistenceOf, type Policy } from '../../load-balancing/inheritance.js';
import { parsePorts } from '../../load-balancing/ports.js';
import { usePolicies, useSchedulers, useTemplates, useVirtualIps } from '../../load-balancing/queries.js';
import { createServices } from '../../load-balancing/wizard/create.js';
import {
  addressesKey,
  EMPTY_DRAFT,
  isByMark,
  createsSeveral,
  isMultiPort,
  findMissingInput,
  serversOf,
  serviceBody,
  type ServiceDraft,
  withPolicy,
} from '../../load-balancing/wizard/draft.js';
import { Review } from '../../load-balancing/wizard/review.js';
import { hasCheck } from '../../load-balancing/wizard/trial.js';
import { TrialSummaryAlert } from '../../load-balancing/wizard/trial-results.js';
import { usePreview, type Preview } from '../../load-balancing/wizard/use-preview.js';
import { useTrial } from '../../load-balancing/wizard/use-trial.js';
import { PortFields, TemplateStep, type StepProps } from '../../load-balancing/wizard/template-step.js';
import { OutsideNetworkWarning, AddressStep, withDefaultAddress } from '../../load-balancing/wizard/address-step.js';
import { ServersStep } from '../../load-balancing/wizard/servers-step.js';
import { texts } from '../../texts/index.js';
import { ActionButton } from '../../ui/action-button.js';
import { useUrlParameter } from '../../ui/url-parameter.js';
import { inFieldWords } from '../../ui/advice.js';
import { Breadcrumbs } from '../../ui/breadcrumbs.js';
import { Closed } from '../../ui/closed.js';
import { FaultsContext, faultsOf } from '../../ui/dialogs/faults.js';
import { TextField } from '../../ui/dialogs/field.js';
import { Folded } from '../../ui/folded.js';
import { useStoredDraft } from '../../ui/stored-draft.js';
import { Loaded, Page } from '../../ui/page.js';
import { ProblemCard } from '../../ui/problem-card.js';

const t = texts.wizard;

/** Removes the check's password before the draft is stored in the browser. The user has to type it again. */
const withoutSecret = (draft: ServiceDraft): ServiceDraft => ({ ...draft, check: withoutSecrets(draft.check) });

const describeEndpoint = (draft: ServiceDraft): string =>
  isByMark(draft)
    ? t.byMarkOf(draft.mark)
    : t.doorOf(addressesKey(draft), isMultiPort(draft) ? draft.ports : draft.port);

/** Explains why the service cannot be created yet. Returns null if it can, or if the dry run has no result yet. */
function findBlocker(draft: ServiceDraft, { error }: Preview): string | null {
  const missing = findMissingInput(draft);
  if (missing !== null) return t.missing[missing];
  return error instanceof ApiProblem && error.status < 500 ? inFieldWords(error.message) : null;
}

function Health({ draft, policy, onChange }: StepProps & { readonly policy: Policy | undefined }): ReactElement {
  if (draft.template === 'dns') return <p>{t.dnsHealth}</p>;
  const source = (policy?.spec.health ?? null) !== null && (
    <SettingSource
      setting="health"
      policy={policy}
      isOwn={draft.isCheckChosen}
      onInherit={() => onChange({ ...draft, isCheckChosen: false })}
    />
  );
  if (draft.inheritedChecks !== null) {
    return (
      <div className="stack">
        {source}
        <div>
          <Button variant="secondary" onClick={() => onChange({ ...draft, isCheckChosen: true })}>
            {texts.policies.override(texts.policies.settings.health)}
          </Button>
        </div>
      </div>
    );
  }
  return (
    <>
      {source}
      {isMultiPort(draft) && <p>{t.firstPort(parsePorts(draft.ports).ports[0] ?? '')}</p>}
      <CheckForm draft={draft.check} onChange={(check) => onChange({ ...draft, check, isCheckChosen: true })} />
    </>
  );
}

function summarizeScheduling(draft: ServiceDraft, policy: Policy | undefined): string {
  const scheduler = draft.scheduler ?? draft.failoverScheduler ?? policy?.spec.scheduler ?? '';
  const isInherited = (draft.scheduler ?? draft.failoverScheduler ?? draft.persistence) === null;
  const source = isInherited ? ` (${texts.policies.fromPolicy(policy?.name ?? '')})` : '';
  return `${scheduler}, ${texts.persistence.short(persistenceOf(draft, policy))}${source}`;
}

function summarizeHealth({ template, check, inheritedChecks }: ServiceDraft, policy: Policy | undefined): string {
  if (inheritedChecks !== null) return texts.policies.fromPolicy(policy?.name ?? '');
  return texts.checks.kinds[template === 'dns' ? 'dns' : check.kind];
}

interface FooterProps {
  readonly draft: ServiceDraft;
  readonly preview: Preview;
  readonly isPending: boolean;
  readonly isCollecting: boolean;
  readonly onCreate: (isEnabled: boolean) => void;
  readonly onCancel: () => void;
}

/** The footer, which is always visible. It shows what still blocks creation, or what will be created. */
function Footer({ draft, preview, isPending, isCollecting, onCreate, onCancel }: FooterProps): ReactElement {
  const obstacle = findBlocker(draft, preview);
  const ready = t.ready(draft.name.trim(), describeEndpoint(draft), serversOf(draft).length);
  const button = { scope: 'services:write', blocked: obstacle } as const;
  return (
    <div className="foot">
      <ActionButton {...button} isLoading={isPending} onClick={() => !isPending && onCreate(true)}>
        {isCollecting ? texts.changes.collect : t.create}
      </ActionButton>
      <ActionButton {...button} variant="secondary" onClick={() => !isPending && onCreate(false)}>
        {t.createDisabled}
      </ActionButton>
      <Button variant="link" onClick={onCancel}>
        {texts.common.cancel}
      </Button>
      <span role="status" className="grow">
        {obstacle ?? (preview.isCurrent ? ready : t.looking)}
      </span>
    </div>
  );
}

function Part({ title, children }: { title: string; children: ReactNode }): ReactElement {
  return (
    <section aria-label={title} className="stack">
      <Title headingLevel="h2" size="md">
        {title}
      </Title>
      {children}
    </section>
  );
}

/** The single-page form for a new service. Rarely changed settings are collapsed, and the changes can be previewed. */
function ServiceForm({ policies }: { readonly policies: readonly Policy[] }): ReactElement {
  const navigate = useNavigate();
  const trackOperation = useTrackOperation();
  const { make, isCollecting } = useChanges();
  const { userName } = useSession();
  const { value, forget, isOld, ...kept } = useStoredDraft(`new-service ${userName}`, EMPTY_DRAFT, withoutSecret);
  // A virtual IP in the URL overrides the one in a stored draft. It becomes part of the draft on the first edit.
  const [asked, setAsked] = useUrlParameter('address');
  const keep = (next: ServiceDraft): void => {
    kept.keep(next);
    if (asked !== '') setAsked('');
  };
  const begun = asked === '' ? value : { ...value, address: asked, isNewAddress: false };
  const placed = withDefaultAddress(begun, useVirtualIps().data?.items);
  const policy = findPolicy(policies, placed.policy);
  const draft = withPolicy(placed, policy, useSchedulers().data?.isPaired === true);
  const [within, setWithin] = useState(0);
  const [sent, setSent] = useState('');
  const { mutate, error, isPending } = useMutation({
    onMutate: () => setSent(JSON.stringify(draft)),
    mutationFn: async (isEnabled: boolean) => {
      if (isCollecting && !createsSeveral(draft)) {
        return make({ resource: 'virtual-service', action: 'create', body: serviceBody(draft, isEnabled) });
      }
      const answer = await createServices(draft, isEnabled, withinOf(within));
      trackOperation(answer.operation);
      return answer;
    },
    onSuccess: (answer) => {
      forget();
      const id = answer?.object?.id;
      void (id === undefined ? navigate({ to: '/services' }) : navigate({ to: '/services/$id', params: { id } }));
    },
  });
  const trial = useTrial(draft);
  const preview = usePreview(draft);
  const step = { draft, onChange: keep };
  // An error applies only to the draft that was sent, so it is dropped once the draft is edited.
  const refusal = (sent === JSON.stringify(draft) ? error : null) ?? preview.error;
  const faults = faultsOf(refusal);
  const isFaulty = (part: string): boolean => faults.some(({ pointer }) => pointer.includes(`/spec/${part}`));
  const plan = preview.answer?.plan ?? null;
  const commands = plan?.flatMap(({ steps }) => steps).length ?? 0;
  const leave = (): void => {
    forget();
    void navigate({ to: '/services' });
  };
  return (
    <FaultsContext value={faults}>
      <Form onSubmit={(event) => event.preventDefault()}>
        {isOld && (
          <Alert
            isInline
            variant="info"
            title={t.kept}
            actionLinks={<AlertActionLink onClick={forget}>{t.anew}</AlertActionLink>}
          />
        )}
        <TemplateStep {...step} />
        <div className="fields">
          <TextField
            label={texts.common.name}
            help={t.nameHelp}
            pointer={'/name'}
            isRequired={true}
            value={draft.name}
            onChange={(name) => keep({ ...draft, name })}
          />
          <PortFields {...step} />
          <AddressStep {...step} />
          <PolicyChoice
            policies={policies}
            value={draft.policy}
            onChange={(name) => keep({ ...draft, policy: name })}
          />
        </div>
        <OutsideNetworkWarning draft={draft} />
        <Part title={t.steps.who}>
          <ServersStep {...step} trial={trial} isDraftValid={preview.isCurrent && preview.answer !== null} />
        </Part>
        <Folded
          title={t.steps.how}
          summary={summarizeScheduling(draft, policy)}
          isFaulty={isFaulty('scheduler') || isFaulty('persistence')}
        >
          <SchedulingFields
            value={draft}
            policy={policy}
            failoverScheduler={draft.failoverScheduler}
            onChange={(change) => keep({ ...draft, ...change })}
          />
        </Folded>
        <Folded title={t.steps.health} summary={summarizeHealth(draft, policy)} isFaulty={isFaulty('health')}>
          <Health {...step} policy={policy} />
        </Folded>
        <Folded title={t.exact} summary={plan === null ? t.unknownYet : t.commands(commands)}>
          <Review draft={draft} plan={plan ?? []} within={within} onWithin={setWithin} />
        </Folded>
        {!hasCheck(draft) && <Alert isInline component="h3" variant="warning" title={t.unchecked} />}
        {serversOf(draft).length === 0 ? (
          <Alert isInline component="h3" variant="warning" title={t.noServers} />
        ) : (
          hasCheck(draft) && trial.trial !== null && <TrialSummaryAlert trial={trial} servers={draft.servers} />
        )}
        {refusal !== null && faults.length === 0 && <ProblemCard error={refusal} />}
        {isTakenElsewhere(refusal) && (
          <div>
            <Button variant="danger" onClick={() => keep({ ...draft, insistsOn: addressesKey(draft) })}>
              {t.useAnyway}
            </Button>
          </div>
        )}
        <Footer
          draft={draft}
          preview={preview}
          isPending={isPending}
          isCollecting={isCollecting}
          onCreate={mutate}
          onCancel={leave}
        />
      </Form>
    </FaultsContext>
  );
}

/** Renders the form only after the templates and policies have loaded, so that no field moves under the pointer. */
export function ServiceWizardPage(): ReactElement {
  const may = useMay('services:write');
  const templates = useTemplates();
  const policies = usePolicies();
  return (
    <Page
      title={t.title}
      about={t.about}
      above={<Breadcrumbs parent={{ to: '/services', text: texts.services.title }} here={t.title} />}
    >
      {may ? (
        <Loaded query={templates}>
          {() => <Loaded query={policies}>{({ items }) => <ServiceForm policies={items} />}</Loaded>}
        </Loaded>
      ) : (
        <Closed scope="services:write" about={texts.services.about} />
      )}
    </Page>
  );
}
