import type { Schemas } from '#libs/api-client/browser';
import { changedOf } from '../../changes/differences.js';
import { HEADERS } from '../../load-balancing/checks/check-notations.js';
import { countIn, textOf, wordsIn } from '../../ui/typed.js';
import { buildDialect, type DialectDraft, toDialectDraft } from './smpp-dialect.js';

type Shown = Schemas['SmsTransport'];
type Smpp = Extract<Shown, { kind: 'smpp' }>;
type Written = Schemas['SmsTransportSpec'];

export const ANSWER_FIELDS = ['stateField', 'accepted', 'retry', 'refused', 'statePattern', 'idPattern'] as const;

/** The form state of a link's transport, as the user typed it. */
export interface TransportDraft {
  readonly kind: Shown['kind'];
  readonly host: string;
  readonly port: string;
  readonly isEncrypted: boolean;
  readonly systemId: string;
  readonly binds: string;
  readonly window: string;
  readonly idForm: Smpp['idForm'];
  readonly longTextReceipts: NonNullable<Smpp['longTextReceipts']>;
  readonly refusedStatuses: string;
  readonly dialect: DialectDraft;
  readonly url: string;
  readonly method: 'GET' | 'POST';
  readonly headers: string;
  readonly body: string;
  readonly idPointer: string;
  readonly answer: Readonly<Record<(typeof ANSWER_FIELDS)[number], string>>;
  readonly hasReceipts: boolean;
  /** An empty field keeps the stored key. */
  readonly receiptKey: string;
  readonly idField: string;
  readonly stateField: string;
  readonly delivered: string;
  readonly failed: string;
  readonly expired: string;
  readonly errorField: string;
  readonly replyFromField: string;
  readonly replyToField: string;
  readonly replyTextField: string;
  readonly replyPartFields: string;
  readonly devices: string;
  /** The devices that the link has. The manager keeps a PIN only for the same path. */
  readonly savedDevices: readonly string[];
  readonly driver: 'at' | 'gammu';
  readonly perSimDay: string;
  /** The PINs that the user has entered, by device. */
  readonly pins: Readonly<Record<string, string>>;
  readonly delayMs: string;
  /** The password or secret, depending on the kind of transport. An empty field keeps the stored value. */
  readonly secret: string;
}

const EMPTY: TransportDraft = {
  kind: 'smpp',
  host: '',
  port: '2775',
  isEncrypted: false,
  systemId: '',
  binds: '1',
  window: '10',
  idForm: 'auto',
  longTextReceipts: 'each-part',
  refusedStatuses: '',
  dialect: toDialectDraft({}),
  url: '',
  method: 'POST',
  headers: '',
  body: '',
  idPointer: '',
  devices: '',
  savedDevices: [],
  secret: '',
  pins: {},
  delayMs: '',
  driver: 'at',
  perSimDay: '',
  answer: { stateField: '', accepted: '', retry: '', refused: '', statePattern: '', idPattern: '' },
  hasReceipts: false,
  receiptKey: '',
  idField: 'id',
  stateField: 'status',
  delivered: 'delivered',
  failed: 'failed, undelivered, rejected',
  expired: 'expired',
  errorField: '',
  replyFromField: '',
  replyToField: '',
  replyTextField: '',
  replyPartFields: '',
};

export function draftOf(transport: Shown | undefined): TransportDraft {
  if (transport === undefined) return EMPTY;
  const { kind } = transport;
  if (kind === 'smpp') {
    const { host, port, tls, systemId, binds, window, idForm, longTextReceipts = 'each-part' } = transport;
    const refusedStatuses = (transport.refusedStatuses ?? []).map((status) => `0x${status.toString(16)}`).join(', ');
    const counts = { port: String(port), binds: String(binds), window: String(window) };
    return {
      ...EMPTY,
      ...counts,
      kind,
      host,
      isEncrypted: tls,
      systemId,
      idForm,
      longTextReceipts,
      refusedStatuses,
      dialect: toDialectDraft(transport),
    };
  }
  if (kind === 'http') {
    const { url, method, headers, body, idPointer, window } = transport;
    return {
      ...EMPTY,
      kind,
      url,
      method,
      headers: HEADERS.format(headers),
      body,
      idPointer: idPointer ?? '',
      window: String(window),
      answer: answerDraft(transport),
      ...receiptsDraft(transport),
    };
  }
  if (kind === 'modem') {
    const savedDevices = transport.devices.map(({ path }) => path);
    const [devices, perSimDay] = [savedDevices.join(', '), textOf(transport.partsPerSimDay)];
    return { ...EMPTY, kind, devices, savedDevices, driver: transport.driver ?? 'at', perSimDay };
  }
  return { ...EMPTY, kind, delayMs: String(transport.delayMs) };
}

function answerDraft({ answer }: Extract<Shown, { kind: 'http' }>): TransportDraft['answer'] {
  if (!answer) return EMPTY.answer;
  return {
    stateField: answer.stateField ?? '',
    statePattern: answer.statePattern ?? '',
    idPattern: answer.idPattern ?? '',
    accepted: answer.accepted.join(', '),
    retry: answer.retry.join(', '),
    refused: answer.refused.join(', '),
  };
}

function receiptsDraft({ receipts }: Extract<Shown, { kind: 'http' }>): Partial<TransportDraft> {
  if (!receipts) return {};
  const { delivered, failed, expired, replyPartFields = [], ...fields } = receipts;
  const words = { delivered: delivered.join(', '), failed: failed.join(', '), expired: expired.join(', ') };
  return { hasReceipts: true, ...fields, ...words, replyPartFields: replyPartFields.join(', ') };
}

/** Splits on commas only, because a provider's state name may contain spaces. */
const statesIn = (text: string): string[] => text.split(',').flatMap((state) => state.trim() || []);

function answerOf({ answer }: TransportDraft): Pick<Extract<Written, { kind: 'http' }>, 'answer'> {
  if (ANSWER_FIELDS.every((field) => answer[field].trim() === '')) return { answer: null };
  return {
    answer: {
      stateField: answer.stateField.trim() || null,
      statePattern: answer.statePattern.trim() || null,
      idPattern: answer.idPattern.trim() || null,
      accepted: statesIn(answer.accepted),
      retry: statesIn(answer.retry),
      refused: statesIn(answer.refused),
    },
  };
}

function receiptsOf(draft: TransportDraft): Pick<Extract<Written, { kind: 'http' }>, 'receipts' | 'receiptKey'> {
  if (!draft.hasReceipts) return { receipts: null };
  const receiptKey = draft.receiptKey.trim();
  return {
    receipts: {
      idField: draft.idField.trim(),
      stateField: draft.stateField.trim(),
      delivered: statesIn(draft.delivered),
      failed: statesIn(draft.failed),
      expired: statesIn(draft.expired),
      errorField: draft.errorField.trim(),
      replyFromField: draft.replyFromField.trim(),
      replyToField: draft.replyToField.trim(),
      replyTextField: draft.replyTextField.trim(),
      replyPartFields: statesIn(draft.replyPartFields),
    },
    ...(receiptKey === '' ? {} : { receiptKey }),
  };
}

/** Converts the form state to the API's transport format. */
export function transportOf(draft: TransportDraft): Written {
  const { kind, secret } = draft;
  if (kind === 'smpp') {
    return {
      ...buildDialect(draft.dialect),
      kind,
      host: draft.host.trim(),
      port: countIn(draft.port) ?? 2775,
      tls: draft.isEncrypted,
      systemId: draft.systemId.trim(),
      binds: countIn(draft.binds) ?? 1,
      window: countIn(draft.window) ?? 10,
      idForm: draft.idForm,
      longTextReceipts: draft.longTextReceipts,
      refusedStatuses: wordsIn(draft.refusedStatuses).map(Number),
      ...(secret === '' ? {} : { password: secret }),
    };
  }
  if (kind === 'http') {
    const idPointer = draft.idPointer.trim();
    return {
      kind,
      url: draft.url.trim(),
      method: draft.method,
      body: draft.body,
      headers: HEADERS.parse(draft.headers),
      idPointer: idPointer === '' ? null : idPointer,
      window: countIn(draft.window) ?? 10,
      ...(secret === '' ? {} : { secret }),
      ...answerOf(draft),
      ...receiptsOf(draft),
    };
  }
  if (kind === 'modem') {
    const devices = wordsIn(draft.devices).map((path) => ({
      path,
      ...(draft.pins[path] ? { pin: draft.pins[path] } : {}),
    }));
    return { kind, devices, driver: draft.driver, partsPerSimDay: countIn(draft.perSimDay) };
  }
  return { kind, delayMs: countIn(draft.delayMs) ?? 0 };
}

/** Like `transportOf`, but with only the fields that the user has changed in a saved transport of the same kind. */
export function buildTransportChanges(opened: TransportDraft, draft: TransportDraft): Written {
  const [before, now] = [transportOf(opened), transportOf(draft)];
  if (before.kind !== now.kind) return now;
  const changed = changedOf<Written>(before, now);
  const receipts = 'receipts' in changed &&
    'receipts' in before &&
    before.receipts &&
    changed.receipts && { receipts: changedOf(before.receipts, changed.receipts) };
  return { ...changed, ...receipts, kind: now.kind };
}

/** Whether all required fields for this kind of transport are filled in. */
export function isFitTransport({ kind, host, systemId, url, devices }: TransportDraft): boolean {
  if (kind === 'smpp') return host.trim() !== '' && systemId.trim() !== '';
  if (kind === 'http') return url.trim() !== '';
  return kind === 'loopback' || devices.trim() !== '';
}
