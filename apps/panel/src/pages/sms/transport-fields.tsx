import { Checkbox, TextArea } from '@patternfly/react-core';
import type { ReactElement } from 'react';
import { texts } from '../../texts/index.js';
import { Field, TextField } from '../../ui/dialogs/field.js';
import { Choice } from '../../ui/dialogs/choices.js';
import { wordsIn } from '../../ui/typed.js';
import { ANSWER_FIELDS, type TransportDraft } from './transport-draft.js';

const t = texts.smsLinks;
const METHODS = [
  ['POST', 'POST'],
  ['GET', 'GET'],
] as const;
const DRIVERS = (['at', 'gammu'] as const).map((driver) => [driver, t.drivers[driver]] as const);
const ID_FORMS = (['auto', 'text', 'hexadecimal', 'decimal'] as const).map((form) => [form, t.idForms[form]] as const);
const RECEIPT_MODES = (['each-part', 'one'] as const).map((mode) => [mode, t.receiptModes[mode]] as const);
const AT = '/spec/transport';

interface TransportFieldsProps {
  readonly draft: TransportDraft;
  readonly isNew: boolean;
  readonly set: (change: Partial<TransportDraft>) => void;
}

export function SmppFields({ draft, isNew, set }: TransportFieldsProps): ReactElement {
  return (
    <>
      <TextField
        label={t.host}
        value={draft.host}
        onChange={(host) => set({ host })}
        pointer={`${AT}/host`}
        placeholder="smsc.provider.example"
        isRequired
      />
      <TextField
        label={t.port}
        type="number"
        min={1}
        max={65_535}
        value={draft.port}
        onChange={(port) => set({ port })}
        pointer={`${AT}/port`}
      />
      <Checkbox
        id="sms-link-tls"
        label={t.tls}
        isChecked={draft.isEncrypted}
        onChange={(_event, isEncrypted) => set({ isEncrypted })}
      />
      <TextField
        label={t.systemId}
        value={draft.systemId}
        onChange={(systemId) => set({ systemId })}
        pointer={`${AT}/systemId`}
        isRequired
      />
      <TextField
        label={t.password}
        type="password"
        value={draft.secret}
        onChange={(secret) => set({ secret })}
        pointer={`${AT}/password`}
        {...(isNew ? {} : { help: t.keep })}
      />
    </>
  );
}

export function SmppAnswerFields({ draft, set }: Omit<TransportFieldsProps, 'isNew'>): ReactElement {
  return (
    <>
      <Choice label={t.idForm} value={draft.idForm} options={ID_FORMS} onChange={(idForm) => set({ idForm })} />
      <Choice
        label={t.longTextReceipts}
        value={draft.longTextReceipts}
        options={RECEIPT_MODES}
        onChange={(longTextReceipts) => set({ longTextReceipts })}
      />
      <TextField
        label={t.refusedStatuses}
        help={t.refusedStatusesHelp}
        value={draft.refusedStatuses}
        onChange={(refusedStatuses) => set({ refusedStatuses })}
        pointer={`${AT}/refusedStatuses`}
      />
    </>
  );
}

export function HttpFields({ draft, isNew, set }: TransportFieldsProps): ReactElement {
  return (
    <>
      <TextField
        label={t.url}
        help={t.urlHelp}
        value={draft.url}
        onChange={(url) => set({ url })}
        pointer={`${AT}/url`}
        placeholder="https://sms.provider.example/send"
        isRequired
      />
      <Choice label={t.method} value={draft.method} options={METHODS} onChange={(method) => set({ method })} />
      <Field label={t.headers} help={t.headersHelp} pointer={`${AT}/headers`}>
        {({ id, describedBy }) => (
          <TextArea
            id={id}
            aria-describedby={describedBy}
            rows={2}
            resizeOrientation="vertical"
            value={draft.headers}
            onChange={(_event, headers) => set({ headers })}
          />
        )}
      </Field>
      {draft.method === 'POST' && (
        <Field label={t.body} pointer={`${AT}/body`}>
          {({ id }) => (
            <TextArea
              id={id}
              rows={3}
              resizeOrientation="vertical"
              placeholder='{"to": "{to}", "from": "{from}", "text": "{text}"}'
              value={draft.body}
              onChange={(_event, body) => set({ body })}
            />
          )}
        </Field>
      )}
      <TextField
        label={t.secret}
        type="password"
        value={draft.secret}
        onChange={(secret) => set({ secret })}
        pointer={`${AT}/secret`}
        {...(isNew ? {} : { help: t.keep })}
      />
      <TextField
        label={t.idPointer}
        help={t.idPointerHelp}
        value={draft.idPointer}
        onChange={(idPointer) => set({ idPointer })}
        pointer={`${AT}/idPointer`}
      />
      {ANSWER_FIELDS.map((field) => (
        <TextField
          key={field}
          {...t.answerFields[field]}
          value={draft.answer[field]}
          onChange={(value) => set({ answer: { ...draft.answer, [field]: value } })}
          pointer={`${AT}/answer/${field}`}
        />
      ))}
    </>
  );
}

export function ReceiptFields({ draft, isNew, set }: TransportFieldsProps): ReactElement {
  return (
    <>
      <Checkbox
        id="sms-link-receipts"
        label={t.receipts}
        description={t.receiptsHelp}
        isChecked={draft.hasReceipts}
        onChange={(_event, hasReceipts) => set({ hasReceipts })}
      />
      {draft.hasReceipts && (
        <>
          <TextField
            label={t.receiptKey}
            help={isNew ? t.receiptKeyHelp : t.keep}
            type="password"
            value={draft.receiptKey}
            onChange={(receiptKey) => set({ receiptKey })}
            pointer={`${AT}/receiptKey`}
          />
          {(
            [
              'idField',
              'stateField',
              'delivered',
              'failed',
              'expired',
              'errorField',
              'replyFromField',
              'replyToField',
              'replyTextField',
              'replyPartFields',
            ] as const
          ).map((field) => (
            <TextField
              key={field}
              {...t.receiptFields[field]}
              value={draft[field]}
              onChange={(value) => set({ [field]: value })}
              pointer={`${AT}/receipts/${field}`}
            />
          ))}
        </>
      )}
    </>
  );
}

export function ModemFields({ draft, isNew, set }: TransportFieldsProps): ReactElement {
  return (
    <>
      <TextField
        label={t.devices}
        help={t.devicesHelp}
        value={draft.devices}
        onChange={(devices) => set({ devices })}
        pointer={`${AT}/devices/0/path`}
        placeholder="/dev/ttyUSB0"
        isRequired
      />
      {wordsIn(draft.devices).map((path, place, all) => (
        <TextField
          key={place}
          label={all.length === 1 ? t.pin : texts.rareSettings.pinOf(path)}
          type="password"
          value={draft.pins[path] ?? ''}
          onChange={(pin) => set({ pins: { ...draft.pins, [path]: pin } })}
          pointer={`${AT}/devices/${place}/pin`}
          {...(isNew ? {} : { help: draft.savedDevices.includes(path) ? t.keep : texts.rareSettings.pinOfNewDevice })}
        />
      ))}
      <Choice label={t.driver} value={draft.driver} options={DRIVERS} onChange={(driver) => set({ driver })} />
      <TextField
        label={t.perSimDay}
        help={t.perSimDayHelp}
        type="number"
        min={1}
        value={draft.perSimDay}
        onChange={(perSimDay) => set({ perSimDay })}
        pointer={`${AT}/partsPerSimDay`}
      />
    </>
  );
}
