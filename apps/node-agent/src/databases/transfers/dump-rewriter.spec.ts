import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { setImmediate } from 'node:timers/promises';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { DumpRewriter, rewriteDump } from './dump-rewriter.js';

const KNOWN = new Set(['utf8mb4_uca1400_ai_ci']);

async function rewrite(dump: string, chunkBytes = 1000): Promise<string> {
  const bytes = Buffer.from(dump, 'latin1');
  const chunks = Array.from({ length: Math.ceil(bytes.length / chunkBytes) }, (_, index) =>
    bytes.subarray(index * chunkBytes, (index + 1) * chunkBytes),
  );
  return (await buffer(rewriteDump(Readable.from(chunks), new DumpRewriter(KNOWN)))).toString('latin1');
}

describe(rewriteDump.name, () => {
  it('refuses a line that is longer than any statement that the server accepts', async () => {
    const chunks = Array.from({ length: 300 }).fill(Buffer.alloc(2 ** 20, 'a'));
    await expect(rewriteDump(Readable.from(chunks), new DumpRewriter(KNOWN)).next()).rejects.toThrow('256 MiB');
  });

  it.each([
    ['/*!50017 DEFINER=`a``b`@`%`*/ /*!50003 TRIGGER t', '/*!50017 */ /*!50003 TRIGGER t'],
    ['create definer = root@localhost procedure p()', 'create  procedure p()'],
    ["SELECT 1 FROM t WHERE definer = 'a'", "SELECT 1 FROM t WHERE definer = 'a'"],
    ['a text COLLATE utf8mb4_0900_ai_ci,', 'a text COLLATE utf8mb4_unicode_520_ci,'],
    ['COLLATE=utf8mb4_de_pb_0900_as_cs;', 'COLLATE=utf8mb4_bin;'],
    ['COLLATE utf8mb3_uca1400_ai_ci', 'COLLATE utf8mb3_unicode_520_ci'],
    ['COLLATE utf8mb4_uca1400_ai_ci', 'COLLATE utf8mb4_uca1400_ai_ci'],
    ['ALTER DATABASE `old` CHARACTER SET latin1 ;', 'ALTER DATABASE CHARACTER SET latin1 ;'],
    ["SET @@GLOBAL.GTID_PURGED=/*!80000 '+'*/ 'a:1-5';\r\nUSE `old`;\r\nSELECT 1;", '\n\nSELECT 1;'],
    ['/*!40000 DROP DATABASE IF EXISTS `old`*/;', ''],
    ["# it's\n/* a 'comment\n*/ DEFINER=a@b", "# it's\n/* a 'comment\n*/ "],
    ['LOCK TABLES `a b` WRITE;\nUNLOCK TABLES;', '\nUNLOCK TABLES;'],
    ["DELIMITER ;;\n/*!1 a /* b\nc */ d /* e */ '/* f */' */;;", "DELIMITER ;;\n/*!1 a  \n d   '/* f */' */;;"],
    ["DELIMITER ;;\n/*!1 a */ f() /* it's */ 2*/* b */3;;", "DELIMITER ;;\n/*!1 a */ f() /* it's */ 2*/* b */3;;"],
    ['DELIMITER ;;\n/*!1 a -- b */;;\nDELIMITER ;;\n/* c */', 'DELIMITER ;;\n/*!1 a -- b */;;\nDELIMITER ;;\n/* c */'],
  ])('turns %j into %j', async (dump, expected) => {
    expect(await rewrite(dump)).toBe(expected);
  });

  it('says so if it removes a comment', async () => {
    const rewriter = new DumpRewriter(KNOWN);
    await buffer(rewriteDump(Readable.from([Buffer.from('DELIMITER ;;\n/*!1 a /* b */ */;;')]), rewriter));
    expect([...rewriter.notes]).toEqual([expect.stringContaining('triggers and events')]);
  });

  it('finds the definer of each object, whatever its name is', async () => {
    const name = fc.string({ unit: fc.constantFrom('a', ' ', '`', "'", '"', '.', 'ß', '*/', '@'), minLength: 1 });
    const form = fc.constantFrom(
      ['VIEW', '/*!50013 DEFINER=`my-user`@`%` SQL SECURITY DEFINER */\n/*!50001 VIEW NAME AS select 1 */;'],
      ['TRIGGER', "/*!50017 DEFINER='my-user'@'%'*/ /*!50003 trigger shop.NAME BEFORE INSERT"],
      ['FUNCTION', 'CREATE DEFINER="my-user"@"%" AGGREGATE FUNCTION NAME() RETURNS int'],
    );
    const property = fc.asyncProperty(name, form, async (text, [kind, template]) => {
      const rewriter = new DumpRewriter(KNOWN);
      const dump = template.replace('NAME', () => `\`${text.replaceAll('`', '``')}\``);
      await buffer(rewriteDump(Readable.from([Buffer.from(dump)]), rewriter));
      expect([...rewriter.definers]).toEqual([[`${kind} ${text}`, 'my-user']]);
    });
    await fc.assert(property, { seed: 36 });
  });

  it('lets the agent do other work during a line of many tokens', async () => {
    const rewritten = new DumpRewriter(KNOWN).rewrite("''".repeat(50_000));
    expect(await Promise.race([rewritten.then(() => 'the line'), setImmediate('other work')])).toBe('other work');
    expect(await rewritten).toHaveLength(100_000);
  });

  it('never changes a string, wherever the chunks end, and still finds what follows it', async () => {
    const traps = ['DEFINER=`a`@`b`', ' utf8mb4_0900_ai_ci ', '\nUSE other;\n', '\nDROP DATABASE a;\n', '\u00ff\u0000'];
    const piece = fc.constantFrom(...traps, "\\'", "''", '\\\\', '\\\n', '"', '`', '/*', '*/', '-- ', '#');
    const property = fc.asyncProperty(fc.array(piece), fc.integer({ min: 1, max: 40 }), async (pieces, chunkBytes) => {
      const insert = `INSERT INTO t VALUES ('${pieces.join('')}');\n`;
      expect(await rewrite(`${insert}CREATE DEFINER=a@b VIEW v`, chunkBytes)).toBe(`${insert}CREATE  VIEW v`);
    });
    await fc.assert(property, { seed: 36, numRuns: 200 });
  });
});
