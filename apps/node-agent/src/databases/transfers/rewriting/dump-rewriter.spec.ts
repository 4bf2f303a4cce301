import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { setImmediate } from 'node:timers/promises';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { DumpRewriter, rewriteDump } from './dump-rewriter.js';

const TARGET = {
  database: 'here',
  collations: new Set(['utf8mb4_uca1400_ai_ci']),
  enforcesInnodb: true,
  rowEnds: { own: '2038', foreign: '2106' },
  statementMaxBytes: 4 * 2 ** 20,
};
/** Follows a text, so that the splitter reaches the text while it is still receiving chunks. */
const PADDING = ' '.repeat(9000);
const HISTORY = 'SET system_versioning_insert_history=1;';

async function rewrite(dump: string, chunkBytes = 1000): Promise<string> {
  const bytes = Buffer.from(dump, 'latin1');
  const chunks = Array.from({ length: Math.ceil(bytes.length / chunkBytes) }, (_, index) =>
    bytes.subarray(index * chunkBytes, (index + 1) * chunkBytes),
  );
  return (await buffer(rewriteDump(Readable.from(chunks), new DumpRewriter(TARGET)))).toString('latin1');
}

describe(rewriteDump.name, () => {
  it('refuses a statement that is longer than the server accepts', async () => {
    await expect(rewrite('a'.repeat(5 * 2 ** 20), 2 ** 20)).rejects.toThrow('more than 4 MiB');
  });

  it.each([
    ['/*!50017 DEFINER=`a``b`@`%`*/ /*!50003 TRIGGER t', '/*!50017 */ /*!50003 TRIGGER t'],
    ['create definer = root@localhost procedure p()', 'create  procedure p()'],
    ["SELECT 1 FROM t WHERE definer = 'a'", "SELECT 1 FROM t WHERE definer = 'a'"],
    ['a text COLLATE utf8mb4_0900_ai_ci,', 'a text COLLATE utf8mb4_unicode_520_ci,'],
    ['COLLATE=utf8mb4_de_pb_0900_as_cs;', 'COLLATE=utf8mb4_bin;'],
    ['COLLATE utf8mb3_uca1400_ai_ci', 'COLLATE utf8mb3_unicode_520_ci'],
    ['COLLATE utf8mb4_uca1400_ai_ci', 'COLLATE utf8mb4_uca1400_ai_ci'],
    ['ALTER DATABASE `old` CHARACTER SET latin1 ;', 'ALTER DATABASE `here` CHARACTER SET latin1 ;'],
    ["SET @@GLOBAL.GTID_PURGED=/*!80000 '+'*/ 'a:1-5';\r\nUSE `old`;\r\nSELECT 1;", '\r\n\r\nSELECT 1;'],
    ['/*!40000 DROP DATABASE IF EXISTS `old`*/;', ''],
    ["# it's\n/* a 'comment\n*/ CREATE DEFINER=a@b VIEW v", '\n\n CREATE  VIEW v'],
    ['CREATE DEFINER=`a_role` EVENT e', 'CREATE  EVENT e'],
    ["COLLATE='utf8mb4_0900_ai_ci'", 'COLLATE=utf8mb4_unicode_520_ci'],
    ["SET @@GLOBAL.GTID_PURGED='a:1,\nb:2';SELECT 1;", '\nSELECT 1;'],
    ['CREATE SCHEMA a\nDEFAULT CHARACTER SET latin1;', 'ALTER DATABASE `here` CHARACTER SET latin1 ;\n'],
    ['use a\nDELIMITER $$\r\nUSE `a`$$', '\nDELIMITER $$\n'],
    ['mysqldump: [Warning] Using a password on the command line\nDO 1;', '\nDO 1;'],
    ['mysqldump: Got error: 2013', 'mysqldump: Got error: 2013'],
    ['DELETE FROM cars WHERE engine = memory', 'DELETE FROM cars WHERE engine = memory'],
    ["USE a;INSERT INTO a.t VALUES ('a.t');", "INSERT INTO `here`.t VALUES ('a.t');"],
    ['USE a;SELECT a.f(), @a.b, b.a.c FROM x, `a`.`t`', 'SELECT `here`.f(), @a.b, b.a.c FROM x, `here`.`t`'],
    ['USE a;SELECT a.id, a.a.id FROM (a.a JOIN t ON a.id)', 'SELECT a.id, `here`.a.id FROM (`here`.a JOIN t ON a.id)'],
    ['USE a;SELECT extract(day FROM a.at) FROM t a', 'SELECT extract(day FROM a.at) FROM t a'],
    ['USE old;DELETE FROM old.t WHERE id = old.id', 'DELETE FROM `here`.t WHERE id = old.id'],
    ['-- Base de données : `a`\nCALL a.p', '\nCALL `here`.p'],
    ['LOCK TABLES `a b` WRITE;\nUNLOCK TABLES;', '\nCOMMIT; UNLOCK TABLES;'],
    ['USE my-shop -- ours\nDO 1;', ' \nDO 1;'],
    ['USE a;\nDELIMITER $$\nUSE a$$\nCALL a.p$$', '\nDELIMITER $$\n\nCALL `here`.p$$'],
    ['DELIMITER $$\nUSE a;\n CALL a.p$$', 'DELIMITER $$\n\n CALL `here`.p$$'],
    ['DELIMITER "//"\nDO 1//USE a//', 'DELIMITER //\nDO 1//'],
    ['INSERT DELAYED INTO t VALUES (1);', 'INSERT  INTO t VALUES (1);'],
    ['INSERT DELAYED IGNORE t VALUES (1);', 'SET STATEMENT unique_checks = 1 FOR INSERT  IGNORE t VALUES (1);'],
    ['INSERT IGNORE t (`(a)`) VALUES (1);', 'SET STATEMENT unique_checks = 1 FOR INSERT IGNORE t (`(a)`) VALUES (1);'],
    [`${HISTORY}INSERT INTO t (\`(a)\`) VALUES ('2106');`, `${HISTORY}INSERT INTO t (\`(a)\`) VALUES ('2038');`],
    ['-- Dumping structure for table a.t\r\nCALL a.p', '\nCALL `here`.p'],
    [
      'CREATE TABLE t (a char(9) INVISIBLE, INDEX i (a(3) ASC) INVISIBLE)',
      'CREATE TABLE t (a char(9) INVISIBLE, INDEX i (a(3) ASC) )',
    ],
    ["DELIMITER ;;\n/*!1 a /* b\nc */ d /* e */ '/* f */' */;;", "DELIMITER ;;\n/*!1 a  \n d   '/* f */' */;;"],
    ["DELIMITER ;;\n/*!1 a */ f() /* it's */ 2*/* b */3;;", "DELIMITER ;;\n/*!1 a */ f() /* it's */ 2*/* b */3;;"],
    ['DELIMITER ;;\n/*!1 a -- b\n*/;;\nf() /* c */', 'DELIMITER ;;\n/*!1 a -- b\n*/;;\nf() /* c */'],
  ])('turns %j into %j', async (dump, expected) => {
    expect(await rewrite(dump)).toBe(expected);
  });

  it('does not skip a statement together with the one before it', async () => {
    await expect(rewrite('DELIMITER $$\nFLUSH LOGS; DO 1$$')).rejects.toThrow('FLUSH LOGS');
    expect(await rewrite('DELIMITER ;;\nFLUSH LOGS; ;;')).toBe('DELIMITER ;;\n');
  });

  it('refuses a dump whose line endings would make all of it one comment', async () => {
    await expect(rewrite('-- A dump\rDO 1;\rDO 2;\r')).rejects.toThrow('carriage returns');
    expect(await rewrite('-- Table `a;\rb`\nDO 1;\r\n-- DO 2;\r')).toContain('DO 1;');
  });

  it('refuses a dump of phpMyAdmin that ends before its commit', async () => {
    const dump = '-- phpMyAdmin SQL Dump\nSTART TRANSACTION;\nINSERT INTO t VALUES (1);\n';
    await expect(rewrite(dump)).rejects.toThrow(/incomplete.*COMMIT/);
    expect(await rewrite(`${dump}COMMIT;`)).toContain('VALUES (1)');
  });

  it.each([200, 201])('finds the end of a string that chunks of %i bytes cut between backslashes', async (bytes) => {
    const insert = `INSERT INTO t VALUES ('${'\\'.repeat(20_001)}';USE a;${'\\'.repeat(20_000)}');`;
    expect(await rewrite(`${insert}USE b;`, bytes)).toBe(insert);
  });

  it('says so if it removes a comment', async () => {
    const rewriter = new DumpRewriter(TARGET);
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
    const property = fc.property(name, form, async (text, [kind, template]) => {
      const rewriter = new DumpRewriter(TARGET);
      const dump = template.replace('NAME', () => `\`${text.replaceAll('`', '``')}\``);
      await buffer(rewriteDump(Readable.from([Buffer.from(dump)]), rewriter));
      expect([...rewriter.definers]).toEqual([[`${kind} ${text}`, 'my-user']]);
    });
    await fc.assert(property, { seed: 36 });
  });

  it('passes a long row on in small parts, and lets the agent do other work between them', async () => {
    const row = Buffer.from(`INSERT INTO t VALUES ('${'a'.repeat(3 * 2 ** 20)}');`);
    const rewritten = Readable.from(rewriteDump(Readable.from([row]), new DumpRewriter(TARGET))).toArray();
    expect(await Promise.race([rewritten.then(() => 'the row'), setImmediate('other work')])).toBe('other work');
    const parts = (await rewritten) as Buffer[];
    expect(Math.max(...parts.map(({ length }) => length))).toBeLessThan(100_000);
    expect(Buffer.concat(parts).equals(row)).toBe(true);
  });

  it('lets the agent do other work between many short statements', async () => {
    const rewritten = new DumpRewriter(TARGET).rewrite('DO 1;'.repeat(5000));
    expect(await Promise.race([rewritten, setImmediate('other work')])).toBe('other work');
  });

  it('gives the same result for any text, wherever the chunks end, and keeps the numbers of its lines', async () => {
    const marks = ["'", '"', '`', '\\', '/*', '/*!1 ', '*/', '-- ', '-', '#', '\n', ';', '$$', PADDING];
    const words = ['\nDELIMITER $$\n', 'INSERT INTO a.t VALUES (', ' a.b ', ' DEFINER=a@b VIEW v ', 'FLUSH '];
    const pieces = fc.array(fc.constantFrom(...marks, ...words), { maxLength: 40, size: 'max' });
    const property = fc.property(pieces, fc.integer({ min: 200, max: 9100 }), async (texts, chunkBytes) => {
      const dump = `USE a;${texts.join('')}${PADDING}`;
      const rewritten = await rewrite(dump, chunkBytes);
      expect(rewritten).toBe(await rewrite(dump, dump.length));
      expect(rewritten.split('\n')).toHaveLength(dump.split('\n').length);
    });
    await fc.assert(property, { seed: 36, numRuns: 300 });
  });

  it('never changes a string, wherever the chunks end, and still finds what follows it', async () => {
    const traps = ['DEFINER=`a`@`b`', ' utf8mb4_0900_ai_ci ', '\nUSE other;\n', '\nDROP DATABASE a;\n', '\u00ff\u0000'];
    const piece = fc.constantFrom(...traps, "\\'", "''", '\\\\', '\\\n', '"', '`', '/*', '*/', '-- ', '#');
    const property = fc.property(fc.array(piece), fc.integer({ min: 30, max: 300 }), async (pieces, chunkBytes) => {
      const insert = `INSERT INTO t VALUES ('${PADDING}${pieces.join('')}');\n`;
      expect(await rewrite(`${insert}CREATE DEFINER=a@b VIEW v`, chunkBytes)).toBe(`${insert}CREATE  VIEW v`);
    });
    await fc.assert(property, { seed: 36, numRuns: 200 });
  });
});
