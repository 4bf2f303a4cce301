import { open } from 'node:fs/promises';

/** One line of the list. `words` is the path of a file, or a program with its arguments. */
export interface AllowedCheck {
  readonly kind: 'file' | 'program';
  readonly user: string;
  readonly words: readonly string[];
}

/** As the last word of a line, without quotes, it stands for any further arguments. */
const ANY_ARGUMENTS = '...';
const WORD = /"(?:[^"\\]|\\.)*"|\S+/g;

const quoteWord = (word: string): string =>
  /^[\w/.,:=@%+-]+$/.test(word) && word !== ANY_ARGUMENTS ? word : JSON.stringify(word);

export const formatAllowedCheck = ({ kind, user, words }: AllowedCheck): string =>
  [kind, ...[user, ...words].map(quoteWord)].join(' ');

function unquoteWord(word: string): string | null {
  if (!word.startsWith('"')) return word;
  try {
    return JSON.parse(word) as string;
  } catch {
    return null;
  }
}

/** Returns the users for whom the list allows these words. A line that cannot be parsed allows nothing. */
export function listAllowedUsers(list: string, kind: AllowedCheck['kind'], asked: readonly string[]): string[] {
  return list.split('\n').flatMap((line) => {
    const written = line.match(WORD) ?? [];
    const isOpen = kind === 'program' && written.length > 3 && written.at(-1) === ANY_ARGUMENTS;
    const [first, user, ...words] = (isOpen ? written.slice(0, -1) : written).map(unquoteWord);
    const fits = (isOpen || words.length === asked.length) && words.every((word, index) => word === asked[index]);
    return first === kind && typeof user === 'string' && fits ? [user] : [];
  });
}

/** The list in which root names the programs and files that health checks may use on this node. */
export class AllowedChecks {
  constructor(private readonly path: string) {}

  async assertProgram(user: string, argv: readonly string[]): Promise<void> {
    if (!listAllowedUsers(await this.read(), 'program', argv).includes(user))
      throw this.refuse({ kind: 'program', user, words: argv });
  }

  /** Returns the name of the user who reads the file. Throws if the file is not listed. */
  async findReader(path: string): Promise<string> {
    const [user] = listAllowedUsers(await this.read(), 'file', [path]);
    if (user === undefined) throw this.refuse({ kind: 'file', user: 'nobody', words: [path] });
    return user;
  }

  /** The list is read for every probe, so that an edit needs no restart. */
  async read(): Promise<string> {
    const file = await open(this.path).catch((error: unknown) => {
      if ((error as NodeJS.ErrnoException).code === 'ENOENT') return null;
      throw error;
    });
    if (file === null) return '';
    try {
      const { uid, mode } = await file.stat();
      if ((uid !== 0 && uid !== process.getuid?.()) || (mode & 0o022) !== 0)
        throw new Error(`${this.path} must belong to root, and be writable only by root`);
      return await file.readFile('utf8');
    } finally {
      await file.close();
    }
  }

  private refuse(check: AllowedCheck): Error {
    return new Error(`this director does not allow the check; add to ${this.path}: ${formatAllowedCheck(check)}`);
  }
}
