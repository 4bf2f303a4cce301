import { type ServedDkimKey, SITES_LOGIN, TEST_MAILBOX } from '#libs/contracts';
import { domainOf, localPartOf } from './addresses.js';
import { followRoute, MX_TAG, toUnforwardedAddress } from './forwards.js';
import { indexSenders, type MailPlan } from './mail-plan.js';
import { BOUNCE_DAEMON_NAME, DKIM_SELECTOR, type MailPaths } from './places.js';
import { deriveSrsSettings } from './srs.js';

type Entry = readonly [path: string, text: string];
type ByDomain<Value> = Map<string, Record<string, Value>>;

/** For the mail to the postmaster, and for the bounces of sites without a mail domain. */
const HOST_RECIPIENTS_PER_HOUR = 1000;

/** Renders the files that the Lua modules read for each message, by relative path. A file comes after those it names. */
export function renderRspamdEntries(plan: MailPlan, paths: MailPaths): Entry[] {
  const { service, domains, mailboxes } = plan;
  const senders = groupByDomain(indexSenders(plan));
  const routes = groupByDomain([...plan.routes.keys()].map((address) => [address, describeRoute(plan, address)]));
  const renderDomain = (domain: string, keys: readonly ServedDkimKey[], settings: object): Entry[] => {
    const pathOf = (selector: string): string => `dkim/${selector === DKIM_SELECTOR ? '' : `${selector}@`}${domain}`;
    const entry = {
      ...settings,
      keys: keys.map(({ selector }) => ({ selector, path: `${paths.rspamd}/${pathOf(selector)}` })),
      senders: senders.get(domain) ?? {},
      routes: routes.get(domain) ?? {},
    };
    return [
      ...keys.map(({ selector, keyPem }): Entry => [pathOf(selector), keyPem]),
      [`routing/${domain}`, JSON.stringify(entry)],
    ];
  };
  const ofHost = { acceptsMail: true, recipientsPerHour: HOST_RECIPIENTS_PER_HOUR };
  return [
    ...renderDomain(service.hostName, service.dkimKeys ?? [], ofHost),
    ['settings/service', renderService(service)],
    ...domains.flatMap(({ domain, site, acceptsMail, hasMoved, dkimKeyPem, dkimSelector, nextDkimKey }): Entry[] => {
      const keys = [{ selector: dkimSelector ?? DKIM_SELECTOR, keyPem: dkimKeyPem }, nextDkimKey ?? []].flat();
      const settings = { acceptsMail, hasMoved, recipientsPerHour: site.recipientsPerHour };
      return [...renderDomain(domain, keys, settings), [`domains/${domain}`, site.name]];
    }),
    ...renderSites(plan),
    ...mailboxes
      .filter(({ passwordHash }) => passwordHash !== null)
      .map(({ address, site, recipientsPerHour }): Entry => [
        `logins/${address}`,
        `${site.name} ${site.recipientsPerHour} ${recipientsPerHour}`,
      ]),
  ];
}

const renderService = (service: MailPlan['service']): string =>
  JSON.stringify({
    hostName: service.hostName,
    publicAddress: service.publicAddress ?? service.address,
    hasRelay: service.relay !== null,
    sitesLogin: SITES_LOGIN,
    testMailbox: TEST_MAILBOX,
    mxTag: MX_TAG,
    bounceDaemonName: BOUNCE_DAEMON_NAME,
    ...deriveSrsSettings(service),
  });

/** An address that leads to no other server is listed, too, because it is an exception to its domain's catch-all. */
function describeRoute({ routes }: MailPlan, address: string): object {
  const { mailboxes, forwards } = followRoute(routes, address);
  return forwards.length === 0 ? {} : { forwards, mailboxes: mailboxes.map(toUnforwardedAddress) };
}

function groupByDomain<Value>(byAddress: Iterable<readonly [string, Value]>): ByDomain<Value> {
  const grouped: ByDomain<Value> = new Map();
  for (const [address, value] of byAddress) {
    // `__proto__` is a valid name for a mailbox.
    const ofDomain = grouped.get(domainOf(address)) ?? (Object.create(null) as Record<string, Value>);
    ofDomain[localPartOf(address)] = value;
    grouped.set(domainOf(address), ofDomain);
  }
  return grouped;
}

/** Names the domain that stands in for the other names of a site. Bounces need one whose mail arrives here. */
function renderSites({ domains }: MailPlan): Entry[] {
  const chosen = new Map<string, { signingDomain: string; returnDomain?: string }>();
  for (const { domain, site, acceptsMail, hasMoved = false } of domains) {
    if (acceptsMail && !hasMoved && chosen.get(site.name)?.returnDomain === undefined)
      chosen.set(site.name, { signingDomain: domain, returnDomain: domain });
    else if (!chosen.has(site.name)) chosen.set(site.name, { signingDomain: domain });
  }
  return [...chosen].map(([name, entry]) => [`sites/${name}`, JSON.stringify(entry)]);
}
