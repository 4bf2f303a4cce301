export { ERROR_CATALOGUE, type ErrorCode } from './catalogue.js';
export { DomainError, messageOf, type DomainErrorOptions, type FieldFault, type RefusedItem } from './domain-error.js';
export { LINES_MAX, malformed, plainText, TEXT_MAX, type Position } from './malformed-text.js';
export { fault, type Finding, findingText, good, runGuardedCheck, warning } from './finding.js';
