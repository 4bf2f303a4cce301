/** Maps API routes to the panel pages that do the same thing. */
const PLACES: readonly (readonly [RegExp, string])[] = [
  [/addresses/, 'Load balancing › Addresses'],
  [/cluster/, 'Settings › Cluster'],
  [/redundancy-groups/, 'High availability › Groups'],
  [/(?:writer-roles|redundancy)/, 'High availability › Failover'],
  [/nodes/, 'Nodes'],
  [/stores/, 'Nodes › Storage'],
  [/policies(?:\/default)?/, 'Policies'],
  [/kernel-settings/, 'Settings'],
  [/(?:director-settings|failover)/, 'Settings › Directors'],
  [/revisions/, 'Activity › Revisions'],
  [/virtual-services/, 'Load balancing'],
];

type Rewrite = readonly [RegExp, string | ((all: string, first: string) => string)];

/** These rules depend on the wording of the manager's hints. test/golden/hints.spec.ts checks that they still match. */
export const PANEL_PHRASES: readonly Rewrite[] = [
  [/Send `Authorization: Bearer .*/, 'Log in again.'],
  [/\bsend "skipFaultyLines": true/, 'select “Skip faulty lines”'],
  [/Send the csrfToken from .*/, 'Reload the page.'],
  [/ with POST \/api\/v1\/users\/me\/password.*/, ' under My account.'],
  [/ with POST \/api\/v1\/change-sets/, ''],
  [/, send it again with confirmBlastRadius=true\. PATCH \S+ sets/, ', confirm it. Settings has'],
  [/POST \S+\/confirm keeps it; \/undo takes it back at once/, 'Confirm or undo it under Activity › Revisions'],
  [/: POST \/api\/v1\/sites\/\S+\/move\/cancel/, ' on the site’s page'],
  [/: POST \/api\/v1\/sites\/\S+\/move\/release/, ' on the pages of these sites'],
  [/: POST \/api\/v1\/sites\/\S+\/move/, ' under Sites'],
  [/\bRelease it with POST \S+\/release/, 'Release it under Load balancing'],
  [/\bsend it again with insistOnAddresses=true/, 'use it anyway'],
  [/\bSend the request again with confirm=(.+) if you want that/, 'Type $1 if you want that'],
  [
    /\bSend the request again with confirm=\S+ to start the maintenance anyway/,
    'You can also start the maintenance anyway',
  ],
  [/ with acceptOutage=true to start anyway/, ' and accept the outage'],
  [/ with acceptOutage=true/, ' and select “Accept the outage”'],
  [/ with cutConnections=true/, ' and select “Cut connections”'],
  [/\b(it|the node) with force=true/, '$1 by force'],
  [/\bor send "ignoreCapacity": true/, 'or drain anyway'],
  [/\bor send "acceptRemovals": true/, 'or accept that they are removed'],
  [/\bor send "createAddress": true/, 'or let it be added with the service'],
  [/\bwithout thenDelete/, 'without deleting'],
  [/ \(acceptWarnings\)/, ''],
  [/, or for step=auto/, ''],
  [/\bPOST \S+ with "ports": \["(\S+)"\]/, 'give it the ports $1'],
  [/ with PATCH\b/, ''],
  [/ with "directorate stores update [^"]*", or/, ' under Nodes › Storage, or'],
  [/\bGET the object first and send .*/, 'Reload the page, then repeat your change.'],
  [/\bGET the object (again|to see the result)/, 'Reload the page'],
  [/\b([Ss])end the (?:same )?request again/, (_all: string, s: string) => (s === 'S' ? 'Try again' : 'try again')],
];

/** Rewrites the API's hints, which name requests and parameters, so that they name the panel's pages and buttons. */
export const advice = {
  advice: [
    ...PANEL_PHRASES,
    ...PLACES.flatMap(([route, place]) => [
      [new RegExp(`(?: with|:) (?:GET|POST|PUT|PATCH) /api/v1/${route.source}`), ` under ${place}`] as const,
      [new RegExp(`(?:GET|POST|PUT|PATCH) /api/v1/${route.source}`), place] as const,
    ]),
  ] as readonly Rewrite[],
  /** Separates the parts of a field's path, as in `Health › Checks 1 › Target`. */
  fieldPath: ' › ',
  labelled: (label: string) => `“${label}”`,
  entryOf: (place: number, field: string) => `Entry ${place} of ${field}`,
};
