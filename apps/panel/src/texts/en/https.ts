/** English texts for automatic HTTPS. */
export const https = {
  https: {
    title: 'Automatic HTTPS',
    mode: 'Automatic HTTPS',
    modeHelp: 'An uploaded certificate takes precedence.',
    modes: {
      enabled: 'Get a certificate',
      redirect: 'Get a certificate, and redirect HTTP to HTTPS',
      disabled: 'Disabled',
    },
    states: {
      off: 'Off',
      waiting: 'Waiting',
      partial: 'Some names are waiting',
      secured: 'Secured',
      failing: 'Failing',
    },
    secured: 'Secured',
    waiting: 'Waiting',
    renewal: (authority: string, day: string) => `Issued by ${authority}. It will be renewed on ${day}.`,
    nextCheck: 'Next check:',
    check: 'Check now',
    toAuthorities: 'Certificate authorities',
  },
  serviceDomains: {
    title: 'Service domains',
    about: 'The panel and the SMS gateways get automatic certificates for these names.',
    emptyWhy: 'Add the name at which you open the panel. Its address must be reachable on port 80.',
    services: { panel: 'Panel and API', sms: 'SMS gateways' },
    certificate: 'Certificate',
  },
  authorities: {
    about: 'Sites get and renew their certificates from these ACME servers, as soon as their DNS records point here.',
    emptyWhy: 'Add one, and every site without an uploaded certificate gets one automatically.',
    removeWhy: 'The certificates from this CA stay in use until another CA renews them or they expire.',
    provider: 'Provider',
    otherProvider: 'Other',
    state: 'State',
    states: { disabled: 'Disabled', connecting: 'Connecting', ready: 'Ready', failing: 'Failing' },
    terms: 'Terms of service',
  },
} as const;
