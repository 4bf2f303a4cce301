export { hashPassword, isPasswordOf } from './accounts/password.js';
export { isInNetworks } from './accounts/networks.js';
export { BlockedNumbers } from './numbers/blocked-numbers.js';
export { readPhoneNumber, type ReadNumber } from './numbers/phone-number.js';
export { guessSenderKind, isKnownCountry, resolveAddress, TON, type WireAddress } from './numbers/received-address.js';
export { findSenderFault, isShortCode, readSender } from './numbers/sender.js';
export {
  type LinkState,
  type RoutedMessage,
  type RouteChoice,
  type RouteTrial,
  SmsRouter,
  takesMessages,
} from './routing/router.js';
export { standingsOf } from './routing/link-standing.js';
export { firstWord, matchKeyword } from './text/keywords.js';
export { previewText, type TextPreview, type TextSettings } from './text/preview.js';
export {
  escapeXml,
  fillTemplate,
  LINK_PLACEHOLDERS,
  guessContentType,
  type Values,
  chooseEscaping,
} from './text/template.js';
export { findDamage, wholeCharacters } from './text/whole-characters.js';
