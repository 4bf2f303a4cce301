import { Option, type Command } from 'commander';
import { type Schemas } from '#libs/api-client';
import { SMS_ALPHABETS } from '#libs/contracts';
import { buildPreset, parseSmppParameter, type PresetTransport, SMS_PRESETS, type SmsPresetName } from '#libs/kinds';
import { UsageError } from '../../exit-codes.js';
import { commaList, many, omitUnset } from '../../options.js';

type Transport = NonNullable<Schemas['SmsLinkSpec']['transport']>;
type Smpp = Omit<Extract<Transport, { kind: 'smpp' }>, 'kind'>;
type Receipts = NonNullable<Extract<Transport, { kind: 'http' }>['receipts']>;

export interface ProviderOptions extends Pick<
  Smpp,
  'mode' | 'alphabet' | 'validity' | 'longTexts' | 'addressRange' | 'serviceType'
> {
  readonly sourceTon?: string;
  readonly sourceNpi?: string;
  readonly destinationTon?: string;
  readonly destinationNpi?: string;
  readonly tlv?: string[];
  readonly clientParameters?: boolean;
  readonly preset?: SmsPresetName;
  readonly providerAccount?: string;
  readonly gatewayUrl?: string;
  readonly receiptError?: string;
  readonly replyFrom?: string;
  readonly replyTo?: string;
  readonly replyText?: string;
  readonly replyParts?: string[];
}

const choice = (flag: string, help: string, values: readonly string[]): Option =>
  new Option(flag, help).choices(values);

/** The options of a link that adapt it to what its provider expects. */
export const addProviderOptions = (command: Command): Command =>
  command
    .addOption(
      choice('--mode <mode>', 'SMPP: the kind of bind', ['transceiver', 'transmitter-and-receiver', 'transmitter']),
    )
    .addOption(choice('--alphabet <name>', 'SMPP: what data_coding 0 means to the provider', SMS_ALPHABETS))
    .addOption(choice('--validity <form>', 'SMPP: how validity_period is written', ['relative', 'absolute', 'none']))
    .addOption(choice('--long-texts <form>', 'SMPP: how long texts are sent', ['header', 'sar', 'payload']))
    .option('--source-ton <number>', 'SMPP: type of number of the sender, or "auto"')
    .option('--source-npi <number>', 'SMPP: numbering plan of the sender, or "auto"')
    .option('--destination-ton <number>', 'SMPP: type of number of the recipient, or "auto"')
    .option('--destination-npi <number>', 'SMPP: numbering plan of the recipient, or "auto"')
    .option('--address-range <pattern>', 'SMPP: the address_range of the bind')
    .option('--service-type <type>', 'SMPP: the service_type of every message')
    .option(
      '--tlv <tag=value>',
      'SMPP: a TLV for every message, such as 0x1400=1101; may be repeated; "none" removes all',
      many,
    )
    .option('--client-parameters', "SMPP: pass on clients' service_type and TLVs (the default)")
    .option('--no-client-parameters', "SMPP: omit clients' service_type and TLVs")
    .addOption(
      choice('--preset <provider>', 'HTTP: use the settings of a well-known provider', Object.keys(SMS_PRESETS)),
    )
    .option('--provider-account <id>', 'for --preset: the account SID, API key, API host or service plan ID')
    .option(
      '--gateway-url <url>',
      'for --preset: where the provider reaches the gateways, such as https://sms.example:9443',
    )
    .option('--receipt-error <field>', 'receipt field with the error code')
    .option('--reply-from <field>', "HTTP: field with the phone's number in an incoming message")
    .option('--reply-to <field>', 'HTTP: field with your number in an incoming message')
    .option('--reply-text <field>', 'HTTP: field with the text of an incoming message')
    .option('--reply-parts <fields>', 'HTTP: fields with the reference, total and number of a part', commaList);

function parseAddressType(text: string | undefined): number | null | undefined {
  if (text === undefined) return undefined;
  if (!/^(auto|\d+)$/.test(text))
    throw new UsageError(`A type of number or a numbering plan is a number or "auto", not "${text}".`);
  return text === 'auto' ? null : Number(text);
}

export function readSmppOptions(options: ProviderOptions): Smpp {
  const { mode, alphabet, validity, longTexts, addressRange, serviceType, tlv, clientParameters } = options;
  return omitUnset({
    mode,
    alphabet,
    validity,
    longTexts,
    addressRange,
    serviceType,
    sourceTon: parseAddressType(options.sourceTon),
    sourceNpi: parseAddressType(options.sourceNpi),
    destinationTon: parseAddressType(options.destinationTon),
    destinationNpi: parseAddressType(options.destinationNpi),
    parameters: tlv?.filter((line) => line !== 'none').map(parseSmppParameter),
    omitsClientParameters: clientParameters === undefined ? undefined : !clientParameters,
  });
}

export const readReplyOptions = (options: ProviderOptions): Receipts =>
  omitUnset({
    errorField: options.receiptError,
    replyFromField: options.replyFrom,
    replyToField: options.replyTo,
    replyTextField: options.replyText,
    replyPartFields: options.replyParts,
  });

export function readPreset(
  preset: SmsPresetName,
  { providerAccount, gatewayUrl = '' }: ProviderOptions,
): PresetTransport {
  if (providerAccount === undefined || !/^https?:\/\//.test(gatewayUrl))
    throw new UsageError(
      `--preset ${preset} needs --provider-account (${SMS_PRESETS[preset].account}) and --gateway-url (such as https://sms.example:9443).`,
    );
  return buildPreset(preset, providerAccount, gatewayUrl);
}
