import papaparse from 'papaparse';
import { line, mailboxAddress, MAILBOXES_PER_SITE } from '#libs/contracts';
import { toAsciiAddress } from '#libs/mail';
import { invalidInput } from '../../platform/http/problems/validation.pipe.js';

export interface ImapLogin {
  readonly address: string;
  readonly user: string;
  readonly password: string;
}

const HEADINGS = {
  address: /^(address|mailbox|e-?mail( ?address)?)$/i,
  password: /^pass(word)?$/i,
  user: /^(user( ?name)?|login)$/i,
};
const FAULTS_MAX = 20;

/**
 * Reads CSV lines of an address, a password and an optional user name. A first line with headings may give them another
 * order. No message quotes a cell, because any cell can be a password.
 */
export function readLoginList(file: string): ImapLogin[] {
  const lines = file.replace(/^\ufeff/, '').split(/\r\n?|\n/);
  const filled = [...lines.entries()].filter(([, text]) => !/^([\s,;]*|sep=.)$/.test(text));
  const firstIndex = filled.find(([, text]) => !text.startsWith('#'))?.[0] ?? lines.length;
  const numbered = filled.filter(([index]) => index >= firstIndex);
  // Passwords can have any of these characters, but the first cell has none. People type a space after a comma.
  const [usual = ','] = /[,;] ?|\t/.exec(numbered[0]?.[1] ?? '') ?? [];
  const separator = usual.charAt(0);
  const rows = numbered.map(([index, text]) => {
    // They do not type that space in every line.
    const delimiter = text.startsWith(usual, text.indexOf(separator)) ? usual : separator;
    return { index, text, ...papaparse.parse<string[]>(text, { delimiter }) };
  });
  const findColumn = (heading: RegExp): number =>
    rows[0]?.data[0]?.findIndex((cell) => heading.test(cell.trim())) ?? -1;
  const hasHeadings = findColumn(HEADINGS.address) >= 0 && !numbered[0]?.[1].includes('@');
  const columns = hasHeadings ? Object.values(HEADINGS).map(findColumn) : [0, 1, 2];
  if (columns[1] === -1)
    throw invalidInput([{ pointer: '/list', message: 'has no column with the heading "password"' }]);
  const width = hasHeadings ? (rows[0]?.data[0]?.length ?? 0) : columns.length;
  const [logins, faults] = [[] as ImapLogin[], [] as string[]];
  for (const { index, text, data, errors } of rows.slice(hasHeadings ? 1 : 0)) {
    // Unlike an address, a password or another cell can begin with the sign of a comment.
    if (text.startsWith('#') && (columns[0] === 0 || !text.includes(usual))) continue;
    const [cells = []] = data;
    const [written = '', password = '', user = ''] = columns.map((column) => cells[column]);
    const address = toAsciiAddress(written);
    const login = { address, user: user.trim() || address, password };
    const isGarbled = errors.length > 0 || cells.slice(width).some((cell) => cell !== '');
    const fault = isGarbled
      ? 'has too many cells or a stray quote; put the password in double quotes'
      : findFault(login);
    if (fault === null) logins.push(login);
    else faults.push(`line ${index + 1} ${fault}`);
  }
  if (logins.length + faults.length === 0) faults.push('has no mailboxes');
  if (logins.length > MAILBOXES_PER_SITE) faults.push(`has more than ${MAILBOXES_PER_SITE} lines`);
  if (faults.length > 0)
    throw invalidInput(faults.slice(0, FAULTS_MAX).map((message) => ({ pointer: '/list', message })));
  return logins;
}

function findFault({ address, user, password }: ImapLogin): string | null {
  if ((address + user + password).includes('\uFFFD')) return 'has a character that was read in the wrong encoding';
  if (!mailboxAddress.safeParse(address).success) return 'has no valid address';
  if (password === '') return 'has no password';
  if (/\p{Cc}/u.test(password)) return 'has a control character, such as a tab, in its password';
  if (!/^.{1,1000}$/su.test(password)) return 'has a password of more than 1,000 characters';
  return line(254).safeParse(user).success ? null : 'has no valid user name';
}
