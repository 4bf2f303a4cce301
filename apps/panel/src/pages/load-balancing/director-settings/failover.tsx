import { Alert, Card, CardBody, CardTitle, Content, Label, Switch } from '@patternfly/react-core';
import { Table, Tbody, Td, Th, Thead, Tr } from '@patternfly/react-table';
import { queryOptions, useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../../api/client.js';
import { useRight } from '../../../api/rights.js';
import { texts } from '../../../texts/index.js';
import { ActionButton } from '../../../ui/action-button.js';
import { Loaded } from '../../../ui/page.js';
import { ProblemCard } from '../../../ui/problem-card.js';
import { Ago } from '../../../ui/time.js';
import { useToasts } from '../../../ui/toasts/toasts.js';
import { useChangeDirectorSettings } from './use-director-settings.js';
import { VrrpDialog } from './vrrp-dialog.js';

type Group = Schemas['SharedVirtualIpsView'];
type Director = Schemas['FailoverDirectorView'];
const t = texts.failover;
const KEY = ['failover'];
const SHOWN = 3;

const failoverQuery = queryOptions({
  queryKey: KEY,
  queryFn: () => answerOf(api.GET('/api/v1/failover')),
  refetchInterval: 2_000,
});

/** A fault of the addresses blocks nothing, because a drill or a handover is the way to clear it. */
const obstacleOf = ({ reason, addressFault }: Group): string | null => (reason === addressFault ? null : reason);

interface RowProps {
  readonly group: Group;
  readonly director: Director;
  readonly isMoving: boolean;
  readonly handOver: (director: Director) => void;
}

function DirectorRow({ group, director, isMoving, handOver }: RowProps): ReactElement {
  const { addresses } = group;
  const { name, isCarrier, since, isReady, isInSync } = director;
  const more = addresses.length - SHOWN;
  return (
    <Tr>
      <Td dataLabel={t.addresses}>
        {addresses.slice(0, SHOWN).join(', ')} {more > 0 && <span className="soft">{t.more(more)}</span>}
      </Td>
      <Td dataLabel={t.director}>{name}</Td>
      <Td dataLabel={t.now}>
        {isCarrier ? (
          <Label color="blue">{t.carries}</Label>
        ) : isReady ? (
          <Label color={group.addressFault === undefined ? 'green' : 'grey'}>{t.ready}</Label>
        ) : (
          <Label color="orange">{t.notReady}</Label>
        )}{' '}
        {director.reason !== null && <span className="soft">{director.reason}</span>}
        {isReady && !isCarrier && isInSync !== true && (
          <span className="soft">{isInSync === false ? t.learning : t.unsure}</span>
        )}
      </Td>
      <Td dataLabel={t.since}>{since !== null && <Ago at={since} />}</Td>
      <Td className="row-actions">
        {isCarrier && (
          <ActionButton
            scope="services:write"
            variant="link"
            size="sm"
            isLoading={isMoving}
            blocked={obstacleOf(group)}
            onClick={() => handOver(director)}
          >
            {t.handOver}
          </ActionButton>
        )}
      </Td>
    </Tr>
  );
}

function Drill({ groups }: { groups: readonly Group[] }): ReactElement {
  const { notify } = useToasts();
  const { mutate, error, isPending } = useMutation({
    mutationFn: () => answerOf(api.POST('/api/v1/redundancy/director-drill')),
    onSuccess: () => notify(t.drilled),
  });
  return (
    <div className="below">
      <ActionButton
        scope="cluster:write"
        variant="secondary"
        isLoading={isPending}
        blocked={groups.flatMap((group) => obstacleOf(group) ?? [])[0] ?? null}
        onClick={() => !isPending && mutate()}
      >
        {t.drill}
      </ActionButton>
      {error !== null && <ProblemCard error={error} />}
    </div>
  );
}

function Groups({ groups }: { groups: readonly Group[] }): ReactElement {
  const queries = useQueryClient();
  const { notify } = useToasts();
  const { mutate, error, isPending } = useMutation({
    mutationFn: ({ nodeId }: Director) =>
      answerOf(api.POST('/api/v1/nodes/{id}/hand-over', { params: { path: { id: nodeId } } })),
    onSuccess: (view, { name }) => {
      queries.setQueryData(KEY, view);
      notify(t.handedOver(name));
    },
  });
  return (
    <>
      <Table variant="compact" aria-label={t.title}>
        <Thead>
          <Tr>
            {[t.addresses, t.director, t.now, t.since].map((heading) => (
              <Th key={heading}>{heading}</Th>
            ))}
            <Th screenReaderText={t.handOver} />
          </Tr>
        </Thead>
        <Tbody>
          {groups.flatMap((group) =>
            group.directors.map((director) => (
              <DirectorRow
                key={`${group.routerId} ${director.nodeId}`}
                group={group}
                director={director}
                isMoving={isPending}
                handOver={mutate}
              />
            )),
          )}
        </Tbody>
      </Table>
      {groups.map(
        ({ routerId, addressFault }) =>
          addressFault !== undefined && (
            <Alert key={routerId} className="below" variant="warning" isInline component="h3" title={t.notProtected}>
              {addressFault}
            </Alert>
          ),
      )}
      <Drill groups={groups} />
      {error !== null && <ProblemCard error={error} />}
    </>
  );
}

/** Turns automatic failover between directors on or off, and shows which director holds each virtual IP. */
export function Failover({ settings }: { settings: Schemas['DirectorSettingsView'] }): ReactElement {
  const failover = useQuery(failoverQuery);
  const queries = useQueryClient();
  const { needs } = useRight('services:write');
  const change = useChangeDirectorSettings(settings, false, () => void queries.invalidateQueries({ queryKey: KEY }));
  const [isEditing, setEditing] = useState(false);
  const isOn = settings.spec.failover?.isEnabled ?? false;
  return (
    <Card className="above">
      <CardTitle component="h2">{t.title}</CardTitle>
      <CardBody>
        <Content component="p">{t.about}</Content>
        <Switch
          id="failover"
          label={t.isOn}
          isChecked={isOn}
          isDisabled={needs !== null || change.isPending}
          onChange={(_event, isEnabled) => change.mutate({ failover: { isEnabled } })}
        />
        {isOn &&
          (['usesVirtualMac', 'checksRouter'] as const).map((name) => (
            <div key={name} className="below">
              <Switch
                id={`failover-${name}`}
                label={t[name]}
                isChecked={settings.spec.failover?.[name] ?? false}
                isDisabled={needs !== null || change.isPending}
                onChange={(_event, value) => change.mutate({ failover: { [name]: value } })}
              />
            </div>
          ))}
        {isOn && (
          <div className="below">
            <ActionButton scope="services:write" variant="link" isInline onClick={() => setEditing(true)}>
              {texts.rareSettings.vrrp.title}
            </ActionButton>
          </div>
        )}
        {isEditing && <VrrpDialog settings={settings} onClose={() => setEditing(false)} />}
        {change.error !== null && <ProblemCard error={change.error} />}
        {isOn && (
          <Loaded query={failover}>
            {({ groups, unprotected }) => (
              <>
                {groups.length > 0 && <Groups groups={groups} />}
                {unprotected.length > 0 && <p className="soft">{t.unprotected(unprotected)}</p>}
              </>
            )}
          </Loaded>
        )}
      </CardBody>
    </Card>
  );
}
