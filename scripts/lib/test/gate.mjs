// @ts-check

/**
 * The units that `npm test` runs after the quick tiers. Each guards against a fault that would harm every user, or
 * destroy data. The gate has a budget of 20 minutes, so measure it when you add a unit.
 *
 * @type {readonly string[]}
 */
export const GATE_UNITS = [
  // The static checks that need Debian packages
  'languages',
  // The data of all releases, and the clients of the last one
  'test/e2e/releases/backups.e2e-spec.ts',
  'test/e2e/releases/calls.e2e-spec.ts',
  'test/e2e/releases/hosting.e2e-spec.ts',
  'test/e2e/releases/old-agents.e2e-spec.ts',
  'test/e2e/releases/releases.e2e-spec.ts',
  'test/e2e/releases/sms.e2e-spec.ts',
  'test/e2e/releases/tokens.e2e-spec.ts',
  // Every route with every role, and one customer against another
  'test/e2e/access/roles.e2e-spec.ts',
  'test/e2e/access/customers.e2e-spec.ts',
  // One field of every kind: a patch, its undo, and its repair by apply
  'test/e2e/rules/some-fields.e2e-spec.ts',
  // No change of any kind succeeds while a node that gets clients lacks it
  'test/e2e/rules/in-force-kinds.e2e-spec.ts',
  // Two forms, the buttons of a site's owner, and one fault in all views
  'test/browser/rules/some-cases.browser-spec.ts',
  // A join of real agents
  'test/e2e/nodes/cluster.e2e-spec.ts',
  // One pass through the panel
  'test/browser/panel/panel.browser-spec.ts',
  // Real packets through IPVS, and an SMS through a virtual IP
  'lab:forwarding',
  'lab:sms',
  // The failover of a virtual IP
  'lab:vip-failover',
  // A PHP site with its database, and the failover of the database's writer role
  'lab:wordpress',
];
