import { type MessageOptions, smppParameters, type SmsState } from '#libs/contracts';
import { listOptional, NO_OPTIONAL, type Optional, PARAMETERS, type PduOf, REPLY_PATH, STATUS } from '#libs/smpp';
import { TON } from '#libs/sms';
import { FieldRefusal } from './status-of.js';

/** The parameters that concern this gateway, and not the provider. */
const OWN_TAGS: ReadonlySet<number> = new Set(
  (
    [
      'messagePayload',
      'sarReference',
      'sarTotal',
      'sarNumber',
      'userMessageReference',
      'moreMessages',
      'qosTimeToLive',
    ] as const
  ).map((name) => PARAMETERS[name][0]),
);
/** Many clients send these types with every address, so the type is derived from the address instead. */
const DERIVED_TYPES: ReadonlySet<number> = new Set([TON.unknown, TON.international, TON.alphanumeric]);
/** Values in `registered_delivery` (SMPP 3.4, section 5.2.17). */
const [FINAL_BITS, ON_FAILURE, INTERMEDIATE] = [3, 2, 0x10];

export const wantsReceipts = (registeredDelivery: number): boolean =>
  (registeredDelivery & (FINAL_BITS | INTERMEDIATE)) !== 0;

/** Collects what a client has asked for beyond the content and the times. */
export function readPassedOptions({ body, optional }: PduOf<'submit_sm' | 'data_sm'>): MessageOptions {
  const { serviceType, source, registeredDelivery } = body;
  const options: MessageOptions = {};
  if (!/^[ -~]{0,5}$/.test(serviceType)) throw new FieldRefusal(STATUS.invalidServiceType);
  if (serviceType !== '') options.serviceType = serviceType;
  if ('protocolId' in body && body.protocolId !== 0) options.protocolId = body.protocolId;
  if ('replaceIfPresent' in body && body.replaceIfPresent !== 0) options.replacesPending = true;
  if ((body.esmClass & REPLY_PATH) !== 0) options.hasReplyPath = true;
  if (!DERIVED_TYPES.has(source.ton) && /^\d+$/.test(source.address))
    options.sourceType = { ton: source.ton, npi: source.npi };
  if (registeredDelivery > 1) options.reportedStates = listReportedStates(registeredDelivery);
  const parameters = optional === NO_OPTIONAL ? [] : readParameters(optional);
  if (parameters.length > 0) options.parameters = parameters;
  return options;
}

function listReportedStates(registeredDelivery: number): SmsState[] {
  const final = registeredDelivery & FINAL_BITS;
  const states: SmsState[] = (registeredDelivery & INTERMEDIATE) === 0 ? [] : ['sent'];
  if (final !== 0) states.push('failed', 'expired');
  if (final !== 0 && final !== ON_FAILURE) states.push('delivered');
  return states;
}

function readParameters(optional: Optional): NonNullable<MessageOptions['parameters']> {
  const parameters = listOptional(optional)
    .filter(([tag]) => !OWN_TAGS.has(tag))
    .map(([tag, octets]) => ({ tag, hex: Buffer.from(octets).toString('hex') }));
  if (!smppParameters.safeParse(parameters).success) throw new FieldRefusal(STATUS.invalidParameterLength);
  return parameters;
}
