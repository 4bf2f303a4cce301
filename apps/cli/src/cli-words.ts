import type { Command } from 'commander';

type Rewrite = readonly [RegExp, string | ((whole: string, first: string) => string)];

/** API requests that appear in the manager's hints, and the equivalent commands. */
const COMMANDS: readonly (readonly [RegExp, string])[] = [
  [
    /POST \/api\/v1\/revisions\/(\d+)\/confirm keeps it; \/undo/g,
    '`revisions confirm $1` keeps it; `revisions undo $1`',
  ],
  [/POST \/api\/v1\/drains\/(\w+)\/release/g, '`drains release $1`'],
  [/POST \/api\/v1\/users\/me\/password/g, '`password`'],
  [/POST \/api\/v1\/addresses/g, '`addresses add`'],
  [/POST \/api\/v1\/stores/g, '`stores add`'],
  [/POST \/api\/v1\/sites\/(\w+)\/move\/cancel/g, '`sites move-cancel $1`'],
  [/POST \/api\/v1\/sites\/\{id\}\/move\/release/g, '`sites move-cleanup`'],
  [/POST \/api\/v1\/sites\/(\w+)\/move/g, '`sites move $1`'],
  [/POST \/api\/v1\/change-sets/g, '`change-sets create`'],
  [/POST \/api\/v1\/virtual-services/g, '`services add`'],
  [/PUT \/api\/v1\/policies\/default/g, '`policies default`'],
  [/PUT \/api\/v1\/cluster/g, '`cluster setup`'],
  [/GET \/api\/v1\/events\?since=<id>/g, '`events list --since <id>`'],
  [/GET \/api\/v1\/failover/g, '`directors list`'],
  [/GET \/api\/v1\/writer-roles/g, '`redundancy roles`'],
  [/PATCH \/api\/v1\/director-settings/g, '`director-settings update`'],
  [/GET \/api\/v1\/kernel-settings/g, '`director-settings kernel`'],
  [/GET \/api\/v1\/(nodes|revisions)/g, '`$1 list`'],
];

/** Matches the hint that shows a health check as JSON, which is rewritten as options of `services update`. */
const CHECK =
  /Add a check by PATCH, such as \{"spec": \{"health": \{"checks": \[\{"kind":"(\w+)"(?:,"port":(\d+))?\}\]\}\}\}/g;
const checkOptions = (_whole: string, kind: string, port?: string): string =>
  `Add a check with \`services update\`, such as --check ${kind}${port === undefined ? '' : ` --check-port ${port}`}`;

/** Phrases about request parameters in the manager's hints, and the equivalent phrases about options. */
const OPTIONS: readonly Rewrite[] = [
  [/Send `Authorization: Bearer <token>`[;.].*/g, 'Log in with `login`, or set DIRECTORATE_TOKEN.'],
  [/\bSend (?:it|the request) again with /g, 'Run the command again with '],
  [/\bsend (?:it|the request) again with /g, 'run the command again with '],
  [/\bsend (?:the (?:same )?request|it) again\b/g, 'run the same command again'],
  [/\bSend the (?:same )?request again\b/g, 'Run the same command again'],
  [/\bsend (?="\w+": true)/g, 'give '],
  [/"(\w+)": true/g, (_whole, name) => optionOf(name)],
  [/\b(\w+)=true/g, (_whole, name) => optionOf(name)],
  [/\bconfirm=(?=\S)/g, '--confirm '],
  [/\(acceptWarnings\)/g, '(--accept-warnings)'],
  [/\bwithout thenDelete\b/g, 'without --then-delete'],
  [/\bSend the six digits\b/g, 'Give --code: the six digits'],
];

/** Converts an API field name to a flag. Some flags were renamed after release, while their fields were not. */
const optionOf = (field: string): string =>
  field === 'insistOnAddresses'
    ? '--ignore-address-conflicts'
    : `--${field.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;

/** The rules in the order in which they apply. test/golden/hints.spec.ts checks them against the manager's hints. */
export const CLI_REWRITES: readonly Rewrite[] = [[CHECK, checkOptions], ...COMMANDS, ...OPTIONS];

/** Rewrites a hint from the API so that it names commands and options instead of requests and parameters. */
export const inCliWords = (hint: string): string =>
  CLI_REWRITES.reduce(
    (text, [pattern, words]) =>
      typeof words === 'string' ? text.replace(pattern, words) : text.replace(pattern, words),
    hint,
  );

/** Like `inCliWords`, for `apply`, where request fields are written in the document. */
export const inDocumentWords = (hint: string): string =>
  inCliWords(hint.replaceAll(/\bsend "(\w+)": true/g, 'write `$1: true`'));

/** API fields whose option name cannot be derived from the field name. */
const FIELDS: readonly (readonly [RegExp, string])[] = [
  [/\/forwardingMethod$/, '--method'],
  [/^\/spec\/persistence\/prefixLength$/, '--persistence-prefix'],
  [/^\/spec\/persistence\b/, '--persistence'],
  [/\/health\/checks\/\d+\/(port|interval|timeout)(Ms)?$/, '--check-$1'],
  [/\/health\/checks\/\d+\/kind$/, '--check'],
  [/^\/spec\/pool\/quorum\b.*/, '--quorum'],
  [/^\/spec\/pool\/slowStart\b.*/, '--slow-start'],
  [/^\/spec\/directorIds\b.*/, '--directors'],
  [/^\/spec\/timeouts\/(tcp|tcpFin|udp)Seconds$/, '--$1-timeout'],
  [/^\/spec\/expiresAt$/, '--days'],
  [/^\/spec\/eventTypes$/, '--events'],
  [/^\/(addresses|roles)\/\d+$/, '--$1'],
  [/^\/(durationSeconds|minutes)$/, '--for'],
  [/^\/spec\/outageToleranceSeconds$/, '--outage-tolerance'],
  [/^(\/spec)?\/tieBreaker\/routerAddress$/, '--tie-breaker'],
  [/^\/spec\/primaryNodeId$/, '<primary>'],
  [/^\/spec\/secondaryNodeId$/, '<secondary>'],
  [/^\/nodeId$/, '[node]'],
  [/^\/spec\/(replica\/)?nodeId$/, '--node'],
  [/^\/deadlineSeconds$/, '--deadline'],
  [/^\/hold\b.*/, '--hold'],
  [/^\/query\/q$/, '--search'],
  [/^\/spec\/(protocol|address|port|mark|family)$/, '<service>'],
  [/^\/joinKey$/, '[join-key]'],
];

/** Returns the option or argument that a JSON Pointer from the API refers to, or the pointer itself if none matches. */
export function placeOf(pointer: string, command: Command | null): string {
  if (command === null) return pointer;
  const known = new Set([
    ...command.options.flatMap(({ long }) => (long === undefined ? [] : [long])),
    ...command.registeredArguments.map((one) => (one.required ? `<${one.name()}>` : `[${one.name()}]`)),
  ]);
  const field = pointer.split('/').at(-1) ?? '';
  const candidates = [
    ...FIELDS.flatMap(([pattern, place]) => {
      const found = pattern.exec(pointer);
      return found === null ? [] : [optionName(place.replace('$1', found[1] ?? ''))];
    }),
    optionOf(field),
    `<${field}>`,
  ];
  // An option with exactly the field's name takes precedence over the table above.
  const own = [optionOf(field.replace(/Megabytes$/, '')), optionOf(field), ...candidates].find((place) =>
    known.has(place),
  );
  return own ?? pointer;
}

const optionName = (place: string): string => (place.startsWith('--') ? optionOf(place.slice(2)) : place);
