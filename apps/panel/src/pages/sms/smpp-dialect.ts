import type { Schemas } from '#libs/api-client/browser';
import { formatSmppParameter, parseSmppParameter } from '#libs/kinds';
import { countIn, linesIn, textOf } from '../../ui/typed.js';

type Smpp = Partial<Omit<Extract<Schemas['SmsTransport'], { kind: 'smpp' }>, 'password' | 'kind'>>;

export const ADDRESS_TYPES = ['sourceTon', 'sourceNpi', 'destinationTon', 'destinationNpi'] as const;

/** The form state of the settings that adapt a link to its SMPP provider. */
export type DialectDraft = Required<
  Pick<
    Smpp,
    | 'mode'
    | 'alphabet'
    | 'validity'
    | 'longTexts'
    | 'systemType'
    | 'serviceType'
    | 'addressRange'
    | 'omitsClientParameters'
  >
> &
  Record<(typeof ADDRESS_TYPES)[number] | 'parameters', string>;

export const toDialectDraft = (smpp: Smpp): DialectDraft => ({
  mode: smpp.mode ?? 'transceiver',
  alphabet: smpp.alphabet ?? 'gsm',
  validity: smpp.validity ?? 'relative',
  longTexts: smpp.longTexts ?? 'header',
  systemType: smpp.systemType ?? '',
  serviceType: smpp.serviceType ?? '',
  addressRange: smpp.addressRange ?? '',
  omitsClientParameters: smpp.omitsClientParameters ?? false,
  sourceTon: textOf(smpp.sourceTon),
  sourceNpi: textOf(smpp.sourceNpi),
  destinationTon: textOf(smpp.destinationTon),
  destinationNpi: textOf(smpp.destinationNpi),
  parameters: (smpp.parameters ?? []).map(formatSmppParameter).join('\n'),
});

export const buildDialect = (draft: DialectDraft): Smpp => ({
  ...draft,
  sourceTon: countIn(draft.sourceTon),
  sourceNpi: countIn(draft.sourceNpi),
  destinationTon: countIn(draft.destinationTon),
  destinationNpi: countIn(draft.destinationNpi),
  parameters: linesIn(draft.parameters).map(parseSmppParameter),
});
