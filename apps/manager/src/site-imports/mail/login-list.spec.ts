import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { DomainError } from '#libs/errors';
import { readLoginList } from './login-list.js';

const ADA = { address: 'ada@shop.example', user: 'ada@shop.example', password: 'secret' };

describe(readLoginList.name, () => {
  it.each([
    ['ada@shop.example,secret', ADA],
    ['\ufeffsep=;\r\nAda@Shop.Example ;a,b|c;\r\n;;\r\n', { ...ADA, password: 'a,b|c' }],
    ['# moved today\nada@shop.example\t secret \tweb12p1', { ...ADA, password: ' secret ', user: 'web12p1' }],
    ['Name,User name,E-mail,Password\nAda,ada,ada@shop.example,"a,""b"', { ...ADA, user: 'ada', password: 'a,"b' }],
    ['ada@shop.example, secret', ADA],
    ['address; password; user\nada@shop.example; " a; b"; ada', { ...ADA, password: ' a; b', user: 'ada' }],
    ['address, password, user\nada@shop.example,"a, b", ada', { ...ADA, password: 'a, b', user: 'ada' }],
    ['ada@shop.example,email', { ...ADA, password: 'email' }],
    ['# moved, today\npassword,address\n# the office\n#Secret1,ada@shop.example', { ...ADA, password: '#Secret1' }],
    ['address,password\n#bob@shop.example,later\nada@shop.example,secret', ADA],
  ])('reads %j', (text, login) => {
    expect(readLoginList(text)).toEqual([login]);
  });

  it('refuses a password that was read in the wrong encoding', () => {
    expect(() => readLoginList('# B\uFFFDro\nada@shop.example,gr\uFFFDn')).toThrow(/line 2 .*wrong encoding/);
  });

  it.each([
    ['address,user\nada@shop.example,ada\nbob@shop.example,bob', 'has no column with the heading "password"'],
    ['ada@shop.example,', 'line 1 has no password'],
    ['ada@shop.example,a\tb', 'line 1 has a control character'],
  ])('names the cause for %j', (text, cause) => {
    expect(() => readLoginList(text)).toThrow(cause);
  });

  it('names all faulty lines, and quotes none', () => {
    const list = 'hunter2,ada@shop.example\nbob@shop.example\n\neve@shop.example,"hunter2\nkim@shop.example,hun,ter,2';
    let faults = '';
    try {
      readLoginList(list);
    } catch (error) {
      faults = JSON.stringify([(error as DomainError).message, (error as DomainError).faults]);
    }
    expect(new Set(faults.match(/line \d/g))).toEqual(new Set(['line 1', 'line 2', 'line 4', 'line 5']));
    expect(faults).not.toContain('hun');
  });

  it('keeps every password that is quoted as spreadsheets do', async () => {
    const passwords = fc.string({ minLength: 1, unit: fc.constantFrom(...'a ,;"\'\\|#@ü'.split('')) });
    const property = fc.property(passwords, fc.constantFrom(',', ';', '\t'), (password, delimiter) => {
      const text = `ada@shop.example${delimiter}"${password.replaceAll('"', '""')}"`;
      expect(readLoginList(text)).toEqual([{ ...ADA, password }]);
    });
    await fc.assert(property, { seed: 58, numRuns: 500 });
  });
});
