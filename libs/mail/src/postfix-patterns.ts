import { MX_TAG } from './forwards.js';
import type { MailPlan } from './mail-plan.js';
import { deriveSrsSettings } from './srs.js';

const ATOM_CHARACTERS = "a-z0-9!#$%&'*+/=?^_`{|}~-";
const ATOM = `[${ATOM_CHARACTERS}]+`;
const LABEL = '[a-z0-9]([a-z0-9-]*[a-z0-9])?';
const DOMAIN = String.raw`${LABEL}(\.${LABEL})*`;
const QUOTED = String.raw`"[] !#-[^-~]+"`;
/** Only a plain address is rewritten, because Postfix would read a comma in the result as the start of another one. */
const MX_ADDRESS = `;^([.${ATOM_CHARACTERS}]+)[+]${MX_TAG}@(${DOMAIN})$;`;

/**
 * Postfix accepts many spellings of a recipient that rspamd drops, and such a recipient would escape the rules for
 * forwarded mail and the limits. The harmless spellings are corrected, and all others become a syntax error.
 */
const renderCommandFilter = (
  hostName: string,
): string => String.raw`if !;^RCPT TO:<(${ATOM}(\.${ATOM})*|${QUOTED})@${DOMAIN}>( |$);
;^RCPT +TO: *<?postmaster>?( .*)?$; RCPT TO:<postmaster@${hostName}>$1
;^RCPT +TO: *<?(${ATOM}(\.${ATOM})*|${QUOTED})@(${DOMAIN})\.?>?( .*)?$; RCPT TO:<$1@$3>$7
;^RCPT +TO: *<?([.${ATOM_CHARACTERS}]+)@(${DOMAIN})\.?>?( .*)?$; RCPT TO:<"$1"@$2>$6
;^[[:space:]]*RCPT; RCPT TO:<>
endif
`;

/** Renders the tables of regular expressions, by name. */
export function renderPostfixPatterns({ service }: MailPlan): Record<string, string> {
  const srsPrefix = `^SRS0=${deriveSrsSettings(service).srsTag}`;
  return {
    commands: renderCommandFilter(service.hostName),
    // rspamd checks the hash, and replaces this recipient with the original sender.
    'return-addresses': `/${srsPrefix}/ unverified-return-address@${service.hostName}\n`,
    // A message has one sender for all recipients, but a mailbox and its out-of-office reply need the original one.
    'original-senders': `/${srsPrefix}[0-9a-f]+=[0-9a-f]+=([^=]+)=(.+)@[^@]+$/ $2@$1\n`,
    // An address that leads to itself reaches none of the forwarders of its moved domain.
    'mx-addresses': `${MX_ADDRESS} $1+${MX_TAG}@$2\n`,
    'untagged-addresses': `${MX_ADDRESS} $1@$2\n`,
  };
}
