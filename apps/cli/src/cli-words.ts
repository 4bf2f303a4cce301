import type { Command } from 'commander';
import {
  API_WORDS,
  type Call,
  type ReceivedAdvice,
  REMEDY_PARAMETERS,
  type RemedyOperation,
  type RemedyWords,
  wordAdvice,
} from '#libs/errors';

/** The command for each operation that a remedy can name. Null if there is none, so that the request is shown. */
const COMMANDS: Readonly<Record<RemedyOperation, string | null>> = {
  'addresses.create': 'addresses add',
  'changeControl.patch': null,
  'changeSets.create': 'change-sets create',
  'cluster.setUp': 'cluster setup',
  'confirmations.confirm': 'revisions confirm',
  'directorSettings.listKernelSettings': 'director-settings kernel',
  'directorSettings.patch': 'director-settings update',
  'events.list': 'events list',
  'failover.get': 'directors list',
  'nodes.list': 'nodes list',
  'policies.chooseDefault': 'policies default',
  'revisions.list': 'revisions list',
  'revisions.undo': 'revisions undo',
  'rollingRun.resume': 'rolling resume',
  'siteMoves.cancel': 'sites move-cancel',
  'siteMoves.move': 'sites move',
  'siteMoves.release': 'sites move-cleanup',
  'stores.create': 'stores add',
  'users.changePassword': 'password',
  'virtualServices.create': 'services add',
  'virtualServices.patch': 'services update',
  'writerRoles.list': 'redundancy roles',
};

/** The flags that are not named after their field. */
const FLAGS: Readonly<Record<string, string>> = {
  checkKind: '--check',
  insistOnAddresses: '--ignore-address-conflicts',
};

const optionOf = (field: string): string =>
  (Object.hasOwn(FLAGS, field) ? FLAGS[field] : undefined) ??
  `--${field.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;

const wordOption = (field: string, value: string | number | boolean): string =>
  value === true ? optionOf(field) : `${optionOf(field)} ${value}`;

function wordCall(call: Call): string {
  const command = COMMANDS[call.operation];
  if (command === null) return API_WORDS.call(call);
  const { spec, ...fields } = call.fields ?? {};
  const [check] = spec?.health?.checks ?? [];
  const options = Object.entries({
    ...fields,
    ports: spec?.ports?.join(','),
    checkKind: check?.kind,
    checkPort: check?.port,
  }).flatMap(([field, value]) => (value === undefined ? [] : [wordOption(field, value)]));
  return `with \`${[command, call.id ?? [], options].flat().join(' ')}\``;
}

const CLI_WORDS: RemedyWords = {
  call: wordCall,
  repeat: 'run the same command again',
  repeatWith: (name, value) =>
    `run the command again ${value === false ? `without ${optionOf(name)}` : `with ${wordOption(name, value)}`}`,
  reload: 'show the object again',
  sendHeader: {
    Authorization: 'log in with `login`, or set DIRECTORATE_TOKEN',
    'If-Match': 'run the same command again',
    'X-CSRF-Token': 'log in with `login`, or set DIRECTORATE_TOKEN',
  },
};

/** Words advice from the API with commands and options instead of requests and parameters. */
export const inCliWords = (advice: ReceivedAdvice): string | undefined => wordAdvice(advice, CLI_WORDS);

/** Like `inCliWords`, for `apply`, where the fields of a request are written in the document. */
export const inDocumentWords = (advice: ReceivedAdvice): string | undefined =>
  wordAdvice(advice, {
    ...CLI_WORDS,
    repeatWith: (name, value) =>
      REMEDY_PARAMETERS[name] === 'body' ? `write \`${name}: ${value}\`` : CLI_WORDS.repeatWith(name, value),
  });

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
