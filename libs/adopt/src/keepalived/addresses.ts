import type { ImportedAddress } from '../imported.js';
import type { ImportRecord, Statement } from '../import-record.js';
import { addressOf, familyOf, hostPrefixOf, integerOf } from '../values.js';

const BLOCKS = ['virtual_ipaddress', 'virtual_ipaddress_excluded'];
const ELECTION = 'Who carries an address is decided by the manager, not by an election of VRRP';
const ELECTION_INSTEAD = 'Give each address a preferred director.';
/** Words after an address that take a value (ip-address(8)); the rest take none. */
const OPTIONS = new Set(['dev', 'brd', 'broadcast', 'scope', 'label', 'peer', 'preferred_lft', 'valid_lft', 'proto']);

/** `ADDRESS[/PREFIX] [dev DEVICE] …` of ip-address(8); null when it is none. */
function readAddress({ words, file, line }: Statement, device: string | null): ImportedAddress | null {
  const [text = '', bits] = (words[0] ?? '').split('/');
  const address = addressOf(text);
  if (address === null) return null;
  const width = hostPrefixOf(familyOf(address));
  const prefixLength = bits === undefined ? width : integerOf(bits, 1, width);
  if (prefixLength === null) return null;
  const at = words.indexOf('dev');
  const own = at < 0 || OPTIONS.has(words[at + 1] ?? '') ? undefined : words[at + 1];
  return { address, prefixLength, device: own ?? device, source: { file, line } };
}

/** The virtual IPs of a `vrrp_instance`; its election is left, word by word. */
export function readInstance(record: ImportRecord, instance: Statement): ImportedAddress[] {
  record.take(instance);
  const device = instance.block?.find(({ words }) => words[0] === 'interface')?.words[1] ?? null;
  return record.readable(instance.block).flatMap((statement): ImportedAddress[] => {
    const name = statement.words[0] ?? '';
    if (!BLOCKS.includes(name)) {
      if (name === 'interface') record.take(statement);
      else record.leave(statement, ELECTION, ELECTION_INSTEAD);
      return [];
    }
    return readAddresses(record, statement, device);
  });
}

/** A block whose lines are addresses: `virtual_ipaddress`, `static_ipaddress`. */
export function readAddresses(record: ImportRecord, block: Statement, device: string | null): ImportedAddress[] {
  record.take(block);
  return record.readable(block.block).flatMap((line) => {
    const read = readAddress(line, device);
    if (read === null) record.leave(line, 'It is no address', 'Mend it, and import it again.');
    else record.take(line);
    return read ?? [];
  });
}
