import { Checkbox, FormGroup, Radio } from '@patternfly/react-core';
import { useQuery } from '@tanstack/react-query';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { kindOf } from '#libs/kinds';
import { nodesQuery } from '../../api/machines.js';
import { KindForm } from '../../kinds/kind-form.js';
import { texts } from '../../texts/index.js';
import { TextField } from '../../ui/dialogs/field.js';
import { Ticks } from '../../ui/dialogs/choices.js';
import { countIn, textOf } from '../../ui/typed.js';
import { DialectFields, PresetFields } from './provider-fields.js';
import { draftOf, isFitTransport, transportOf, type TransportDraft, buildTransportChanges } from './transport-draft.js';
import { HttpFields, ModemFields, ReceiptFields, SmppAnswerFields, SmppFields } from './transport-fields.js';

type Link = Schemas['SmsLinkView'];
const t = texts.smsLinks;
const KINDS = ['smpp', 'http', 'modem', 'loopback'] as const;
const AT = '/spec/transport';

/** Creates or edits an outgoing SMS link: its transport, and the nodes that may hold it. */
export function LinkForm({ present, onClose }: { present: Link | null; onClose: () => void }): ReactElement {
  const spec = present?.spec;
  const [opened] = useState(draftOf(spec?.transport));
  const [draft, setDraft] = useState(opened);
  const [nodeIds, setNodeIds] = useState<readonly string[]>(spec?.nodeIds ?? []);
  const [isManual, setManual] = useState(spec?.takeover === 'manual');
  const [bindsAlone, setBindsAlone] = useState(spec?.bindsAlone ?? false);
  const [perDay, setPerDay] = useState(textOf(spec?.messagesPerDay));
  const [isEnabled, setEnabled] = useState(spec?.enabled ?? true);
  const [perSecond, setPerSecond] = useState(textOf(spec?.messagesPerSecond));
  const [cost, setCost] = useState(String(spec?.cost ?? 0));
  const [country, setCountry] = useState(spec?.country ?? '');
  const { data } = useQuery(nodesQuery);
  const gateways = (data?.items ?? []).filter((node) => node.spec.roles.includes('sms'));
  const set = (change: Partial<TransportDraft>): void => setDraft((before) => ({ ...before, ...change }));
  const isNew = spec?.transport.kind !== draft.kind;
  const hasWindow = draft.kind === 'smpp' || draft.kind === 'http';
  const wanted: Schemas['SmsLinkSpec'] = {
    transport: present === null ? transportOf(draft) : buildTransportChanges(opened, draft),
    nodeIds: [...nodeIds],
    takeover: isManual ? 'manual' : 'automatic',
    enabled: isEnabled,
    bindsAlone,
    messagesPerDay: countIn(perDay),
    messagesPerSecond: countIn(perSecond),
    cost: Number(cost.replace(',', '.')),
    country: country.trim() === '' ? null : country.trim().toUpperCase(),
  };
  return (
    <KindForm
      kind={kindOf('sms-link')}
      words={t}
      present={present}
      spec={wanted}
      isFit={isFitTransport(draft)}
      onClose={onClose}
      more={
        <>
          {gateways.length === 0 ? (
            <p className="soft">{t.noNodes}</p>
          ) : (
            <Ticks
              label={t.nodes}
              help={t.nodesHelp}
              pointer="/spec/nodeIds"
              isOrdered
              options={gateways.map((node) => [node.id, node.name] as const)}
              chosen={nodeIds}
              onChange={setNodeIds}
            />
          )}
          <Checkbox
            id="sms-link-manual"
            label={t.manual}
            isChecked={isManual}
            onChange={(_event, checked) => setManual(checked)}
          />
          {draft.kind === 'smpp' && (
            <Checkbox
              id="sms-link-alone"
              label={t.bindsAlone}
              description={t.bindsAloneHelp}
              isChecked={bindsAlone}
              onChange={(_event, checked) => setBindsAlone(checked)}
            />
          )}
          {draft.kind === 'smpp' && (
            <TextField
              label={t.binds}
              type="number"
              min={1}
              max={64}
              value={draft.binds}
              onChange={(binds) => set({ binds })}
              pointer={`${AT}/binds`}
            />
          )}
          {draft.kind === 'smpp' && <SmppAnswerFields draft={draft} set={set} />}
          {draft.kind === 'smpp' && <DialectFields draft={draft.dialect} onChange={(dialect) => set({ dialect })} />}
          {hasWindow && (
            <TextField
              label={t.window}
              help={t.windowHelp}
              type="number"
              min={1}
              max={1000}
              value={draft.window}
              onChange={(window) => set({ window })}
              pointer={`${AT}/window`}
            />
          )}
          <TextField
            label={t.perSecond}
            help={t.perSecondHelp}
            type="number"
            min={1}
            value={perSecond}
            onChange={setPerSecond}
            pointer="/spec/messagesPerSecond"
          />
          <TextField
            label={texts.smsAccounts.perDay}
            help={texts.smsAccounts.limitHelp}
            type="number"
            min={1}
            value={perDay}
            onChange={setPerDay}
            pointer="/spec/messagesPerDay"
          />
          <TextField label={t.cost} help={t.costHelp} value={cost} onChange={setCost} pointer="/spec/cost" />
          {draft.kind !== 'loopback' && (
            <TextField
              label={t.country}
              help={t.countryHelp}
              value={country}
              onChange={setCountry}
              pointer="/spec/country"
            />
          )}
          <Checkbox
            id="sms-link-enabled"
            label={t.enabled}
            isChecked={isEnabled}
            onChange={(_event, checked) => setEnabled(checked)}
          />
        </>
      }
    >
      <FormGroup role="radiogroup" label={t.kind} fieldId="sms-link-kind">
        {KINDS.map((kind) => (
          <Radio
            key={kind}
            id={`sms-link-kind-${kind}`}
            name="sms-link-kind"
            label={t.kinds[kind]}
            isChecked={draft.kind === kind}
            onChange={() => set({ kind, secret: '' })}
          />
        ))}
      </FormGroup>
      {draft.kind === 'smpp' && <SmppFields draft={draft} isNew={isNew} set={set} />}
      {draft.kind === 'http' && <PresetFields draft={draft} set={set} />}
      {draft.kind === 'http' && <HttpFields draft={draft} isNew={isNew} set={set} />}
      {draft.kind === 'http' && <ReceiptFields draft={draft} isNew={!draftOf(spec?.transport).hasReceipts} set={set} />}
      {draft.kind === 'modem' && <ModemFields draft={draft} isNew={isNew} set={set} />}
      {draft.kind === 'loopback' && (
        <TextField
          label={texts.rareSettings.loopbackDelay}
          type="number"
          min={0}
          max={60_000}
          placeholder="0"
          value={draft.delayMs}
          onChange={(delayMs) => set({ delayMs })}
          pointer={`${AT}/delayMs`}
        />
      )}
    </KindForm>
  );
}
