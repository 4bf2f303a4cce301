import type { Command } from 'commander';
import { type Schemas, unwrap } from '#libs/api-client';
import { DnsFault, isSameRecord, readType, readTypedName, readTypedRecord, toRelative } from '#libs/dns';
import { DomainError } from '#libs/errors';
import { kindOf } from '#libs/kinds';
import { asControlledChange, type ControlledOptions, reportChange } from '../../change.js';
import { OperationFailed, UsageError } from '../../exit-codes.js';
import { fieldColumns } from '../../kinds/field-columns.js';
import { fieldFlags } from '../../kinds/field-flags.js';
import { addKindCommands } from '../../kinds/kind-commands.js';
import { KindRequests } from '../../kinds/kind-requests.js';
import type { SpecFlags } from '../../kinds/spec-flags.js';
import { duration } from '../../options.js';
import { type Column, safeText } from '../../output/table.js';
import type { Prompt } from '../../prompt.js';
import type { Session, SessionOf } from '../../session.js';
import { type EncodingOption, encodingOption, readEncodedText } from '../../text-file.js';

type Zone = Schemas['DnsZoneView'];
type ZoneRecord = Schemas['DnsRecordView'];

interface ZoneOptions extends ControlledOptions, EncodingOption {
  readonly domain?: string;
  readonly zoneFile?: string;
  readonly skipFaultyLines?: boolean;
  readonly dnssec?: boolean;
}

interface RecordOptions extends ControlledOptions {
  readonly ttl?: number;
  readonly replace?: boolean;
}

const kind = kindOf('dns-zone');

const ZONE_COLUMNS: readonly Column<Zone>[] = [
  ...fieldColumns(kind),
  { heading: 'RECORDS', cell: ({ spec }) => spec.records.length },
  { heading: 'DNSSEC', cell: ({ spec }) => spec.dnssec },
  { heading: 'STATE', cell: ({ status }) => status.state },
  { heading: 'REASON', cell: ({ status }) => (status.state === 'up' ? null : status.reason) },
];

const RECORD_COLUMNS: readonly Column<ZoneRecord & { readonly isDerived: boolean }>[] = [
  { heading: 'NAME', cell: ({ name }) => name },
  { heading: 'TYPE', cell: ({ type }) => type },
  { heading: 'TTL', cell: ({ ttl }) => ttl },
  { heading: 'DERIVED', cell: ({ isDerived }) => isDerived },
  { heading: 'VALUE', cell: ({ value }) => value },
];

const SECONDARY_COLUMNS: readonly Column<Schemas['DnsSecondaryView']>[] = [
  { heading: 'SECONDARY', cell: ({ address }) => address },
  { heading: 'STATE', cell: ({ state }) => state },
  { heading: 'SERIAL', cell: ({ serial }) => serial },
  { heading: 'CHECKED', cell: ({ checkedAt }) => checkedAt },
  { heading: 'REASON', cell: ({ reason }) => reason },
];

const ZONE_FLAGS: SpecFlags<Zone, ZoneOptions> = {
  example: '--dnssec',
  declare: (command, verb) => {
    if (verb === 'add')
      command.option('--domain <domain>', "one of the site's domains (default: the name of the zone)");
    command
      .option('--zone-file <file>', "a zone file whose records replace the owner's records; - for standard input")
      .addOption(encodingOption())
      .option('--skip-faulty-lines', 'import the zone file without its faulty lines, and list them')
      .option('--dnssec', 'sign the zone');
    if (verb === 'update') command.option('--no-dnssec', "stop signing; first remove the registrar's DS record");
  },
  toSpec: ({ session, options: { domain, zoneFile, encoding, skipFaultyLines, dnssec } }) => {
    if (skipFaultyLines === true && zoneFile === undefined)
      throw new UsageError('--skip-faulty-lines needs --zone-file.');
    const spec = {
      domain,
      zoneFile: zoneFile === undefined ? undefined : readEncodedText(zoneFile, { encoding }, session.printer),
      skipFaultyLines,
      dnssec,
    };
    return Promise.resolve(Object.fromEntries(Object.entries(spec).filter(([, value]) => value !== undefined)));
  },
};

/** Adds `dns`. */
export function addDns(program: Command, sessionOf: SessionOf, prompt: Prompt): void {
  const dns = program.command('dns').description('manage DNS zones, their records and the name servers');
  addZoneVerbs(dns, sessionOf);
  dns.commandsGroup('Servers:');
  addDnsServiceVerbs(dns.command('services').description("manage the cluster's name servers"), sessionOf, prompt);
}

function addDnsServiceVerbs(noun: Command, sessionOf: SessionOf, prompt: Prompt): void {
  const service = kindOf('dns-service');
  addKindCommands(noun, sessionOf, {
    kind: service,
    columns: fieldColumns(service),
    flags: fieldFlags(service, prompt),
  });
}

function addZoneVerbs(zones: Command, sessionOf: SessionOf): void {
  addKindCommands<Zone, Zone, ZoneOptions>(zones, sessionOf, {
    kind,
    columns: ZONE_COLUMNS,
    flags: ZONE_FLAGS,
    help: { show: 'show a zone with its name servers and its DS record' },
  });
  zones.commandsGroup('Records and delegation:');
  addReadingCommands(zones, sessionOf);
  addRecordCommands(zones, sessionOf);
}

function addReadingCommands(zones: Command, sessionOf: SessionOf): void {
  const addVerb = (
    verb: string,
    description: string,
    action: (session: Session, zone: Zone) => Promise<void> | void,
  ): void => {
    zones
      .command(`${verb} <site> <zone>`)
      .description(description)
      .action(async (site: string, name: string, _options: object, command: Command) => {
        const session = sessionOf(command);
        await action(session, (await new KindRequests<Zone>(session, kind, site).find(name)).body);
      });
  };
  addVerb('records', 'list the records of a zone, including the derived ones', ({ printer }, { spec, status }) => {
    const derived = status.derivedRecords.map((record) => ({ ...record, isDerived: true }));
    printer.list(
      { items: [...derived, ...spec.records.map((record) => ({ ...record, isDerived: false }))] },
      RECORD_COLUMNS,
    );
  });
  addVerb('secondaries', 'list what each secondary has of a zone', ({ printer }, { status }) => {
    printer.list({ items: status.secondaries }, SECONDARY_COLUMNS);
  });
  addVerb('export', 'print a zone as a zone file', async ({ api, printer }, { id }) => {
    const { body } = unwrap(await api.GET('/api/v1/dns-zones/{id}/file', { params: { path: { id } } }));
    printer.text(body.text.trimEnd(), body);
  });
  addVerb(
    'check',
    'look up whether the domain is delegated here, and fail if it is not',
    async ({ api, printer }, { id }) => {
      const { body } = unwrap(await api.POST('/api/v1/dns-zones/{id}/examine', { params: { path: { id } } }));
      printer.text(body.state === 'delegated' ? safeText(body.reason) : null, body);
      if (body.state !== 'delegated') throw new OperationFailed(safeText(body.reason), undefined);
    },
  );
}

function addRecordCommands(zones: Command, sessionOf: SessionOf): void {
  /** The request has the zone's revision, so it cannot overwrite a record that somebody adds at the same moment. */
  const editRecords = async (command: Command, edit: (spec: Zone['spec']) => readonly ZoneRecord[]): Promise<void> => {
    const [session, options, [site, name = '']] = [sessionOf(command), command.opts<ControlledOptions>(), command.args];
    const requests = new KindRequests<Zone>(session, kind, site);
    const found = await requests.find(name);
    const records = withUsageErrors(() => edit(found.body.spec));
    await reportChange(session, await requests.patch(found, { records }, options), options);
  };

  const add = asControlledChange(zones.command('add-record <site> <zone> <name> <type> <value>'))
    .description('add a record; the name @ is the domain itself')
    .option('--ttl <duration>', 'how long resolvers may keep the record (default: 1h)', duration)
    .option('--replace', 'remove the other records of this name and type');
  add.action(() =>
    editRecords(add, ({ domain, records }) => {
      const [[name = '', type = '', value = ''], { ttl, replace }] = [add.args.slice(2), add.opts<RecordOptions>()];
      const added = readTypedRecord({ name, type: readType(type), value, ttl }, domain);
      const isReplaced = (old: ZoneRecord): boolean =>
        isSameRecord(replace === true ? { ...old, value: added.value } : old, added);
      return [...records.filter((old) => !isReplaced(old)), added];
    }),
  );

  const remove = asControlledChange(zones.command('remove-record <site> <zone> <name> <type> [value]')).description(
    'remove the records of a name and type, or only the one with this value',
  );
  remove.action(() =>
    editRecords(remove, ({ domain, records }) => {
      const [typedName = '', typedType = '', typedValue] = remove.args.slice(2);
      const [name, type] = [toRelative(readTypedName(typedName, domain), domain), readType(typedType)];
      const value = typedValue === undefined ? null : readTypedRecord({ name, type, value: typedValue }, domain).value;
      const kept = records.filter((old) => !isSameRecord(old, { name, type, value: value ?? old.value }));
      if (kept.length < records.length) return kept;
      throw new DomainError('not-found', `The zone ${domain} has no such record.`, {
        hint: 'A derived record cannot be removed. It gives way to an A, AAAA or CNAME record of the same name.',
      });
    }),
  );
}

function withUsageErrors<Value>(read: () => Value): Value {
  try {
    return read();
  } catch (error) {
    throw error instanceof DnsFault ? new UsageError(`The record is not valid: ${error.message}.`) : error;
  }
}
