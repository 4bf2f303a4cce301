import { Checkbox } from '@patternfly/react-core';
import { DatabaseIcon } from '@patternfly/react-icons';
import { useQuery } from '@tanstack/react-query';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { kindOf } from '#libs/kinds';
import { nodesQuery } from '../../api/machines.js';
import { KindForm } from '../../kinds/kind-form.js';
import { KindPage } from '../../kinds/kind-page.js';
import { texts } from '../../texts/index.js';
import { Choice } from '../../ui/dialogs/choices.js';
import { TextField } from '../../ui/dialogs/field.js';
import { space } from '../../ui/space.js';
import { SpareLabel, WorksLabel } from '../../ui/availability.js';
import type { Column } from '../../ui/table/columns.js';

type Service = Schemas['DatabaseServiceView'];
const t = texts.databaseServices;
const kind = kindOf('database-service');
const PLACES = (['cluster', 'external'] as const).map((place) => [place, t.places[place]] as const);

function describeServers({ spec, status: { nodes, writer } }: Service): string {
  if (spec.external !== null) return t.managedBy(spec.external.host, nodes.join(', '));
  return nodes.map((name) => (name === writer && nodes.length > 1 ? t.writer(name) : name)).join(', ');
}

const COLUMNS: readonly Column<Service>[] = [
  { heading: t.name, value: ({ name }) => name, cell: ({ name }) => <strong>{name}</strong> },
  {
    heading: t.state,
    isProse: true,
    cell: ({ status: { availability, reason } }) => (
      <div>
        <WorksLabel state={availability.state} /> <SpareLabel availability={availability} />
        <div className="soft">{reason || availability.reason || availability.spareReason}</div>
      </div>
    ),
  },
  {
    heading: t.servers,
    isProse: true,
    cell: (service) => (
      <div>
        {describeServers(service)}
        <div className="soft">{service.status.version}</div>
        {service.status.standby && (
          <div className="soft">
            {t.progress(service.status.standby.lagSeconds, service.status.standby.appliedPosition)}
          </div>
        )}
      </div>
    ),
  },
  {
    heading: t.size,
    cell: ({ status: { sizeBytes, freeBytes } }) => (
      <div>
        {sizeBytes !== null && space(sizeBytes)}
        {freeBytes !== null && <div className="soft">{t.free(space(freeBytes))}</div>}
      </div>
    ),
  },
];

export function ServiceForm({ present, onClose }: { present: Service | null; onClose: () => void }): ReactElement {
  const before = present?.spec;
  const [place, setPlace] = useState<'cluster' | 'external'>(before?.external ? 'external' : 'cluster');
  const [draft, setDraft] = useState({
    nodeId: before?.nodeId ?? '',
    standbyNodeId: before?.standbyNodeId ?? '',
    address: before?.address ?? '',
    memoryMegabytes: String(before?.memoryMegabytes ?? 256),
    port: String(before?.port ?? 3306),
    host: before?.external?.host ?? '',
    user: before?.external?.user ?? '',
    password: '',
  });
  const [acceptsDataLoss, setAcceptsDataLoss] = useState(false);
  const nodes = (useQuery(nodesQuery).data?.items ?? []).map(({ id, name }) => [id, name] as const);
  const field = (key: keyof typeof draft, parent = '/spec') => ({
    value: draft[key],
    pointer: `${parent}/${key}`,
    onChange: (value: string) => setDraft({ ...draft, [key]: value }),
  });
  const { nodeId, standbyNodeId, address, memoryMegabytes, port, host, user, password } = draft;
  const needsAddress = standbyNodeId !== '' || Boolean(before?.address);
  const spec =
    place === 'external'
      ? { nodeId, port: Number(port), external: { host: host.trim(), user: user.trim(), password: password || null } }
      : {
          nodeId,
          standbyNodeId: standbyNodeId || null,
          address: (needsAddress && address.trim()) || null,
          memoryMegabytes: Number(memoryMegabytes),
          ...(acceptsDataLoss && standbyNodeId === '' && { acceptsDataLoss }),
        };
  const more =
    present !== null && place === 'cluster' && standbyNodeId === '' ? (
      <Checkbox
        id="accepts-data-loss"
        label={texts.rareSettings.acceptsDataLoss.label}
        description={texts.rareSettings.acceptsDataLoss.help}
        isChecked={acceptsDataLoss}
        onChange={(_event, isOn) => setAcceptsDataLoss(isOn)}
      />
    ) : undefined;
  return (
    <KindForm kind={kind} words={t} present={present} spec={spec} isFit={nodeId !== ''} more={more} onClose={onClose}>
      {present === null && <Choice label={t.place} options={PLACES} value={place} onChange={setPlace} />}
      <Choice label={t.node} help={t.nodeHelp[place]} options={[['', t.choose], ...nodes]} {...field('nodeId')} />
      {place === 'cluster' ? (
        <>
          <Choice
            label={t.standby}
            help={t.standbyHelp}
            options={[['', t.noStandby], ...nodes]}
            {...field('standbyNodeId')}
          />
          {needsAddress && <TextField label={t.address} help={t.addressHelp} isRequired {...field('address')} />}
          <TextField label={t.memory} help={t.memoryHelp} type="number" min={128} {...field('memoryMegabytes')} />
        </>
      ) : (
        <>
          <TextField label={t.host} isRequired {...field('host', '/spec/external')} />
          <TextField label={t.port} type="number" min={1} {...field('port')} />
          <TextField label={t.user} help={t.userHelp} isRequired {...field('user', '/spec/external')} />
          <TextField
            label={t.password}
            help={present === null ? undefined : texts.kinds.keepSecret}
            type="password"
            isRequired={present === null}
            {...field('password', '/spec/external')}
          />
        </>
      )}
    </KindForm>
  );
}

/** The Databases → Servers page. */
export function DatabaseServicesPage(): ReactElement {
  return (
    <KindPage
      kind={kind}
      words={t}
      icon={DatabaseIcon}
      columns={COLUMNS}
      form={(present, onClose) => <ServiceForm present={present} onClose={onClose} />}
    />
  );
}
