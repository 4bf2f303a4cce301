import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { decodePdu, encodePdu, type PduOf } from '../wire/pdu.js';
import { LANGUAGES } from './alphabet-tables.js';
import { readText } from './encoding.js';
import { readContent } from './reassembly.js';
import { packWithPadding } from './septets.js';
import { HAS_HEADER, readShifts, removeShifts } from './user-data-header.js';

function receive(header: string, text: Uint8Array, dataCoding = 0, alphabet?: 'gsm-packed' | 'latin1') {
  const shortMessage = Buffer.concat([Buffer.of(header.length / 2), Buffer.from(header, 'hex'), text]);
  const body = { esmClass: HAS_HEADER, dataCoding, shortMessage };
  const pdu = decodePdu(encodePdu({ command: 'deliver_sm', sequence: 1, body })) as PduOf<'deliver_sm'>;
  const content = readContent(pdu, alphabet);
  const { octets, otherElements, part } = content.payload;
  return { ...readText(octets, content.dataCoding, readShifts(otherElements)), part };
}

const hex = (octets: string): Buffer => Buffer.from(octets.replaceAll(' ', ''), 'hex');
const SISLI = Buffer.from('\x1bSi\x1bsli da\x1bg');

describe('the national tables', () => {
  it.each([
    ['240101', SISLI.toString('hex'), 'Şişli dağ'],
    ['250101', '1c 69 1d 6c 69 20 40 07 60 04', 'Şişli İıç€'],
    ['240102', '63 1b6f 6d 6f 20 1b41', 'cómo Á'],
    ['250102', '63 04', 'cè'],
    ['240103', '6e 1b7b 6f 20 1b09', 'não ç'],
    ['250103', '6e 7b 6f 20 76 6f 63 04', 'não você'],
    ['250104240104', '40 50 01 46 50 1b1c', 'বাংলা২'],
    ['250105240105', '17 53 1d 44 50 27 52 1b1d', 'ગુજરાતી૧'],
    ['250106240106', '2f 42 4c 5f 27 59 1b19 1b41', 'नमस्ते।A'],
    ['250107240107', '15 2f 5f 2f 24 1b1d', 'ಕನ್ನಡ೧'],
    ['250108240108', '42 46 43 50 47 01 1b1d', 'മലയാളം൧'],
    ['250109240109', '13 24 51 04 1b1d', 'ଓଡିଆ୧'],
    ['25010a24010a', '3d 7b 1d 50 40 52 1b1d', 'ਪੰਜਾਬੀ੧'],
    ['25010b24010b', '27 42 51 48 5f 1b24', 'தமிழ்௮'],
    ['25010c24010c', '27 58 46 53 17 53 1b22', 'తెలుగు౬'],
    ['25010d24010d', '00 25 1a 53 1b33', 'اردو؟'],
  ])('are read with the header %s', (header, septets, text) => {
    expect(receive(header, hex(septets))).toEqual({ text, warning: null, part: null });
  });

  it('give back any text of any pair of tables, with the elements in any order, packed or not', async () => {
    const language = fc.constantFrom(...LANGUAGES);
    const elementOrder = fc.shuffledSubarray([0, 1, 2], { minLength: 3 });
    const picks = fc.array(fc.nat(), { maxLength: 70 });
    await fc.assert(
      fc.property(language, language, elementOrder, picks, fc.boolean(), fc.boolean(), (...given) => {
        const [[lockingId, { locking }], [singleId, { single }], order, chosen, isWide, isPacked] = given;
        const characters = [
          ...[...locking].map(([septet, character]) => ({ septets: [septet], character })),
          ...[...single].map(([septet, character]) => ({ septets: [0x1b, septet], character })),
        ];
        const text = chosen.flatMap((pick) => characters[pick % characters.length] ?? []);
        const elements = [[0x25, 1, lockingId], [0x24, 1, singleId], isWide ? [8, 4, 1, 7, 3, 2] : [0, 3, 7, 3, 2]];
        const header = Buffer.from(order.flatMap((index) => elements[index] ?? []));
        // The full stop keeps the last septet from being taken for padding.
        const septets = Buffer.from([...text.flatMap((one) => one.septets), 0x2e]);
        const content = isPacked ? packWithPadding(septets, header.length + 1) : septets;
        expect(receive(header.toString('hex'), content, 0, isPacked ? 'gsm-packed' : undefined)).toEqual({
          text: `${text.map((one) => one.character).join('')}.`,
          warning: null,
          part: { reference: isWide ? 263 : 7, total: 3, number: 2 },
        });
      }),
      { seed: 23_038, numRuns: 500 },
    );
  });

  it('are read from peers that call the GSM alphabet ASCII or Latin-1, and are ignored for UCS-2', () => {
    expect(receive('240101', SISLI, 1)).toMatchObject({ text: 'Şişli dağ', warning: null });
    expect(receive('240101', SISLI, 0, 'latin1')).toMatchObject({ text: 'Şişli dağ', warning: null });
    expect(receive('240102240101', SISLI, 0xf1)).toMatchObject({ text: 'Şişli dağ', warning: null });
    expect(receive('250101', hex('00e8'), 8)).toMatchObject({ text: 'è', warning: null });
  });

  it.each([
    ['an unknown language', '24010e', SISLI, 'Sisli dag', /unknown language 14/],
    ['the reserved language 0', '250100', hex('41'), 'A', /unknown language 0/],
    ['an element of the wrong length', '24020101', SISLI, 'Sisli dag', /unknown language/],
    ['escapes without their header', '', SISLI, 'Sisli dag', /3 codes/],
    ['the wrong kind of table', '250102', hex('1b6f'), 'o', /a code/],
    ['a reserved septet', '25010b', hex('27 00'), 'த\ufffd', /a code/],
    ['a last escape', '240101', hex('41 1b'), 'A\ufffd', /a code/],
    ['octets that are no septets', '250101', hex('e8'), 'è', /Latin-1/],
  ])('give a warning for %s', (_name, header, octets, text, warning) => {
    expect(receive(header, octets)).toMatchObject({ text, warning: expect.stringMatching(warning) as string });
  });

  it('read any header and any octets, and never hide a replaced character', async () => {
    const element = fc.oneof(
      fc.tuple(fc.constantFrom(0x24, 0x25), fc.constant(1), fc.nat(16)),
      fc.array(fc.nat(255), { maxLength: 4 }),
    );
    await fc.assert(
      fc.property(
        fc.array(element, { maxLength: 4 }),
        fc.uint8Array({ max: 127, maxLength: 40 }),
        (elements, octets) => {
          const header = Buffer.from(elements.flat());
          const { text, warning } = receive(header.toString('hex'), octets);
          expect(warning !== null || text?.includes('\ufffd') === false).toBe(true);
          expect(readShifts(removeShifts(header))).toBeUndefined();
        },
      ),
      { seed: 23_040, numRuns: 500 },
    );
  });
});
