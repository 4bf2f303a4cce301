export { ERROR_CATALOGUE, type ErrorCode } from './catalogue.js';
export { DomainError, messageOf, type DomainErrorOptions, type FieldFault, type RefusedItem } from './domain-error.js';
export { LINES_MAX, malformed, plainText, TEXT_MAX, type Position } from './malformed-text.js';
export { fault, type Finding, findingText, good, runGuardedCheck, warning } from './finding.js';
export { actions, type Advice, adviceOf, advise, API_WORDS, extendAdvice } from './advise.js';
export {
  type Call,
  readRemedy,
  type ReceivedAdvice,
  type Remedy,
  REMEDY_HEADERS,
  REMEDY_OPERATIONS,
  REMEDY_PARAMETERS,
  type RemedyOperation,
  type RemedyParameter,
  type RemedyWords,
  wordAdvice,
  wordRemedy,
} from './remedy.js';
export {
  ASK_PROVIDER,
  describeCodeToOwner,
  OwnerConflict,
  ownerMessageOf,
  SERVER_UNAVAILABLE,
  toOwnerError,
} from './owner-messages.js';
export { ENCODING_ADVICE } from './encoding-advice.js';
