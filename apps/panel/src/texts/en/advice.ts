/** Where the panel has what a route of the API does. */
const PLACES: readonly (readonly [RegExp, string])[] = [
  [/addresses/, 'Clustering › Addresses'],
  [/cluster/, 'Administration › Set-up'],
  [/redundancy-groups/, 'Redundancy › Groups'],
  [/(?:writer-roles|redundancy)/, 'Redundancy › Takeover'],
  [/nodes/, 'Nodes'],
  [/stores/, 'Clustering › Storage'],
  [/policies(?:\/default)?/, 'Policies'],
  [/kernel-settings/, 'Settings'],
  [/(?:director-settings|failover)/, 'Settings › Directors'],
  [/revisions/, 'Activity › Revisions'],
  [/virtual-services/, 'Load balancing'],
];

/** What the API advises programs to send, as people do it on these pages. */
export const advice = {
  advice: [
    [/Send `Authorization: Bearer .*/, 'Log in again.'],
    [/Send the csrfToken of .*/, 'Reload the page.'],
    [/ with POST \/api\/v1\/users\/me\/password.*/, ' under My account.'],
    [/ with POST \/api\/v1\/change-sets/, ''],
    [/, send it again with confirmBlastRadius=true\. PATCH \S+ sets/, ', confirm it. Settings has'],
    [/POST \S+\/confirm keeps it; \/undo takes it back at once/, 'Activity › Revisions keeps it or takes it back'],
    [/: POST \/api\/v1\/sites\/\S+\/move\/cancel/, ' on the page of the site'],
    [/: POST \/api\/v1\/sites\/\S+\/move\/release/, ' on the pages of these sites'],
    [/: POST \/api\/v1\/sites\/\S+\/move/, ' under Hosting › Sites'],
    [/\bRelease it with POST \S+\/release/, 'Release it under Load balancing'],
    [/\bsend it again with insistOnAddresses=true/, 'use it all the same'],
    [/\bSend the request again with confirm=(.+) if you want that/, 'Type $1 if you want that'],
    [/\b(it|the node) with force=true/, '$1 by force'],
    [/\bor send "ignoreCapacity": true/, 'or drain all the same'],
    [/\bor send "acceptRemovals": true/, 'or accept that they are removed'],
    [/\bor send "createAddress": true/, 'or let it be added with the service'],
    [/\bwithout thenDelete/, 'without deleting'],
    [/, or for step=auto/, ''],
    [/\bPOST \S+ with "ports": \["(\S+)"\]/, 'give it the ports $1'],
    [/: PATCH \/api\/v1\/director-settings/, ' under Settings › Directors'],
    [/\bGET \/api\/v1\/failover shows/, 'Settings › Directors shows'],
    [/ with PATCH\b/, ''],
    [/: directorate stores update .*?, or/, ' under Clustering › Storage, or'],
    [/\bGET the object first and send .*/, 'Reload the page, then repeat your change.'],
    [/\bGET the object (again|to see it)/, 'Reload the page'],
    [/\b([Ss])end the (?:same )?request again/, (_all: string, s: string) => (s === 'S' ? 'Try again' : 'try again')],
    ...PLACES.flatMap(([route, place]) => [
      [new RegExp(`(?: with|:) (?:GET|POST|PUT|PATCH) /api/v1/${route.source}`), ` under ${place}`] as const,
      [new RegExp(`(?:GET|POST|PUT|PATCH) /api/v1/${route.source}`), place] as const,
    ]),
  ] as readonly (readonly [RegExp, string | ((all: string, first: string) => string)])[],
  /** A field by its path, such as `Health › Checks 1 › Target`. */
  fieldPath: ' › ',
  labelled: (label: string) => `“${label}”`,
  entryOf: (place: number, field: string) => `Entry ${place} of ${field}`,
};
