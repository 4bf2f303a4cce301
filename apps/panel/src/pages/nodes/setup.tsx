import { Alert, Card, CardBody, CardTitle, Form, FormGroup, Radio, Spinner } from '@patternfly/react-core';
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../api/client.js';
import { clusterQuery } from '../../api/machines.js';
import { ifMatch } from '../../api/outdated.js';
import { Refusal, useOtherEditor } from '../../changes/two-editors.js';
import { texts } from '../../texts/index.js';
import { ActionButton } from '../../ui/action-button.js';
import { ConfirmDialog } from '../../ui/dialogs/confirm-dialog.js';
import { FaultsContext, faultsOf } from '../../ui/dialogs/faults.js';
import { TextField } from '../../ui/dialogs/field.js';
import { PLAIN, type Attempt } from '../../ui/dialogs/form-dialog.js';
import { Loaded, Page } from '../../ui/page.js';
import { ProblemCard } from '../../ui/problem-card.js';
import { space } from '../../ui/space.js';
import { Usage } from '../../ui/usage.js';
import { useToasts } from '../../ui/toasts/toasts.js';
import { Writable } from '../../ui/writable.js';
import { OverlayCard } from './overlay-card.js';

type Cluster = Schemas['ClusterView'];
type Candidate = Schemas['QuorumIpCandidateView'];
type Topology = Schemas['Topology'];
const t = texts.setUp;
const TOPOLOGIES = ['two-nic', 'one-nic'] as const;

/** Shows the disk space that all nodes will share. */
function Storage({ storage }: { storage: Schemas['StorageSpaceView'] }): ReactElement {
  const { path, freeBytes, totalBytes } = storage;
  return (
    <FormGroup label={t.storage} role="group">
      <Usage
        label={t.storage}
        text={t.space(space(freeBytes), space(totalBytes), path)}
        usedBytes={totalBytes - freeBytes}
        totalBytes={totalBytes}
      />
      <p className="soft">{t.storageHelp}</p>
    </FormGroup>
  );
}

interface QuorumChoiceProps {
  readonly candidates: readonly Candidate[];
  readonly topology: Topology;
  readonly value: string;
  readonly onChange: (address: string) => void;
}

/**
 * Lets the user choose the quorum IP from this host's addresses. An unusable address is disabled and shows the reason.
 */
function QuorumChoice({ candidates, topology, value, onChange }: QuorumChoiceProps): ReactElement {
  return (
    <FormGroup role="radiogroup" label={t.quorumIp} fieldId="quorum-ip" isRequired>
      <p className="soft">{t.quorumHelp}</p>
      {candidates.length === 0 && <Alert isInline isPlain variant="warning" title={t.noCandidate} />}
      {candidates.map(({ address, prefixLength, device, isPrivate, topologies, refusal }) => (
        <Radio
          key={address}
          id={`quorum-${address}`}
          name="quorum-ip"
          label={`${address}/${prefixLength}`}
          description={refusal ?? t.candidate(device, isPrivate)}
          isChecked={value === address}
          isDisabled={refusal !== null || !topologies.includes(topology)}
          onChange={() => onChange(address)}
        />
      ))}
    </FormGroup>
  );
}

const fieldsOf = ({ name, spec }: Cluster) => ({
  name: name ?? 'main',
  topology: spec.topology ?? 'two-nic',
  quorumIp: spec.quorumIp ?? '',
});
type Fields = ReturnType<typeof fieldsOf>;

function ClusterForm({ cluster, candidates }: { cluster: Cluster; candidates: readonly Candidate[] }): ReactElement {
  const { status, spec } = cluster;
  const [typed, setTyped] = useState<Partial<Fields>>({});
  const { name, topology, quorumIp } = { ...fieldsOf(cluster), ...typed };
  const { dialog, seenIn } = useOtherEditor(cluster, Object.keys(typed).length > 0);
  const type = (fields: Partial<Fields>): void => setTyped({ ...typed, ...fields });
  const queries = useQueryClient();
  const { trackOperation, notify } = useToasts();
  const save = useMutation({
    mutationFn: (attempt: Attempt) => {
      const seen = seenIn(attempt);
      const { name: wanted, ...rest } = { ...fieldsOf(seen), ...typed };
      return answerOf(
        api.PUT('/api/v1/cluster', { params: { header: ifMatch(seen) }, body: { name: wanted, spec: rest } }),
      );
    },
    onSuccess: async ({ operation }) => {
      trackOperation(operation);
      notify(t.saved);
      await queries.invalidateQueries({ queryKey: ['cluster'] });
      setTyped({});
    },
  });
  const [isAsking, setAsking] = useState(false);
  const isSame = name === cluster.name && topology === spec.topology && quorumIp === spec.quorumIp;
  const blocked = quorumIp === '' ? t.quorumHelp : isSame ? texts.settings.noChange : null;
  const known =
    quorumIp === '' || candidates.some(({ address }) => address === quorumIp)
      ? candidates
      : [{ ...CURRENT_IP_DEFAULTS, address: quorumIp }, ...candidates];
  return (
    <>
      <Form
        noValidate
        onSubmit={(event) => {
          event.preventDefault();
          if (blocked !== null) return;
          if (status.isSetUp && quorumIp !== spec.quorumIp) setAsking(true);
          else save.mutate(PLAIN);
        }}
      >
        <FaultsContext value={faultsOf(save.error)}>
          <Writable scope="cluster:write">
            <TextField
              label={t.name}
              value={name}
              onChange={(text) => type({ name: text })}
              pointer="/name"
              isRequired
            />
            <FormGroup role="radiogroup" label={t.topology} fieldId="topology" isRequired>
              {TOPOLOGIES.map((one) => (
                <Radio
                  key={one}
                  id={`topology-${one}`}
                  name="topology"
                  label={t.topologies[one]}
                  description={t.topologyHelp[one]}
                  isChecked={topology === one}
                  onChange={() => type({ topology: one })}
                />
              ))}
            </FormGroup>
            <QuorumChoice
              candidates={known}
              topology={topology}
              value={quorumIp}
              onChange={(address) => type({ quorumIp: address })}
            />
            {status.storage !== null && <Storage storage={status.storage} />}
            <Refusal dialog={dialog} error={save.error} onKeepBoth={save.mutate} />
            <div>
              <ActionButton type="submit" scope="cluster:write" blocked={blocked} isLoading={save.isPending}>
                {status.isSetUp ? t.save : t.complete}
              </ActionButton>
            </div>
          </Writable>
        </FaultsContext>
      </Form>
      {isAsking && (
        <ConfirmDialog
          isDanger
          title={t.moveTitle(quorumIp)}
          about={t.moveWhy}
          submit={t.move}
          {...dialog}
          send={save.mutateAsync}
          onClose={() => setAsking(false)}
        />
      )}
    </>
  );
}

/** Placeholder details that keep the current quorum IP selectable when it is not on any of this host's interfaces. */
const CURRENT_IP_DEFAULTS: Omit<Candidate, 'address'> = {
  family: 'ipv4',
  prefixLength: 32,
  device: null,
  isPrivate: true,
  refusal: null,
  topologies: ['one-nic', 'two-nic'],
};

/**
 * The setup page, with one card for setting up the manager and one for adding a node. Hosting admins know this layout
 * from other panels.
 */
export function SetupPage(): ReactElement {
  const cluster = useQuery(clusterQuery);
  const candidates = useQuery({
    queryKey: ['cluster', 'candidates'],
    queryFn: () => answerOf(api.GET('/api/v1/cluster/quorum-ip-candidates')),
  });
  const navigate = useNavigate();
  return (
    <Page title={t.title} about={t.about}>
      <Loaded query={cluster}>
        {(present) => (
          <div className="columns">
            <Card isCompact>
              <CardTitle component="h2">{t.managerCard}</CardTitle>
              <CardBody className="stack">
                <p>{present.status.isSetUp ? t.isSetUp : t.managerWhy}</p>
                {candidates.error !== null && <ProblemCard error={candidates.error} />}
                {candidates.data === undefined ? (
                  <Spinner size="md" aria-label={texts.common.loading} />
                ) : (
                  <ClusterForm cluster={present} candidates={candidates.data.items} />
                )}
              </CardBody>
            </Card>
            <div className="stack">
              <Card isCompact>
                <CardTitle component="h2">{t.nodeCard}</CardTitle>
                <CardBody className="stack">
                  <p>{t.nodeWhy}</p>
                  <div>
                    <ActionButton
                      scope="nodes:write"
                      variant="secondary"
                      onClick={() => void navigate({ to: '/nodes/add' })}
                    >
                      {t.addNode}
                    </ActionButton>
                  </div>
                </CardBody>
              </Card>
              {present.status.isSetUp && <OverlayCard />}
              {present.status.advice.length > 0 && (
                <Alert isInline variant="info" title={t.advice}>
                  <ul>
                    {present.status.advice.map((line) => (
                      <li key={line}>{line}</li>
                    ))}
                  </ul>
                </Alert>
              )}
              {present.status.isSetUp && (
                <Card isCompact>
                  <CardTitle component="h2">{t.endpoints}</CardTitle>
                  <CardBody>
                    {present.status.endpoints.addresses.join(', ')} ({present.status.endpoints.apiPort},{' '}
                    {present.status.endpoints.redisPort})
                    <p className="soft">
                      {t.epoch} {present.status.epoch}
                    </p>
                  </CardBody>
                </Card>
              )}
            </div>
          </div>
        )}
      </Loaded>
    </Page>
  );
}
