import { readdirSync, readFileSync } from 'node:fs';
import type { CpuBudget } from './cpu-budget.js';
import { signatureOf, type SiteFiles } from './site-files.js';
import type { Target } from './target.js';

const SCAN_MS = 100;
const MAX_SCRIPT_BYTES = 2 ** 20;
const MAX_USER_INI_BYTES = 2 ** 16;
const WARNING =
  'has code after <?, which PHP would send to visitors, so they get 403. Put short_open_tag = On into .user.ini, and restart PHP.';

const OPEN_TAG = /<\?(?:(php|=)|xml|xpacket|mso|([\s\w$/}#@]))/gi;
/** Within code, `?>` ends it unless it is in a string or a block comment. */
const IN_CODE =
  /'[^'\\]*(?:\\.[^'\\]*)*'|"[^"\\]*(?:\\.[^"\\]*)*"|\/\*.*?\*\/|(?:\/\/|#(?!\[)).*?(?=\?>|\n|$)|<<<[ \t]*["']?(\w+)["']?\r?\n(?:.*?\n)??[ \t]*\1\b|__halt_compiler.*|\?>/gs;
const SETTING = /^[ \t]*short_open_tag[ \t]*=[ \t]*["']?(\w*)/gim;

/** Finds the scripts of one site that have code after `<?`, which PHP sends to visitors while short tags are off. */
export class ShortTagCheck {
  /** Whether each script has a short open tag, by its signature. */
  private readonly scanned = new Map<string, boolean>();

  constructor(
    private readonly files: SiteFiles,
    private readonly budget: CpuBudget,
  ) {}

  /** An estimate of the memory in use. */
  get bytes(): number {
    return this.scanned.size * 150;
  }

  /** Returns null if the request would show no code. Otherwise `causes` are the files whose change may end that. */
  findShownCode(
    { root, file, kind, directories }: Target,
    phpVersion: string,
  ): { readonly warning: string; readonly causes: readonly string[] } | null {
    const script = kind === 'directory' ? `${file.replace(/\/$/, '')}/index.php` : file;
    if (!script.endsWith('.php') || !this.scan(root + script)) return null;
    const settings = directories.map((directory) => `${root}${directory}.user.ini`);
    const texts = settings.map((path) => this.files.read(path, MAX_USER_INI_BYTES) ?? '');
    if (areShortTagsOn(phpVersion, texts)) return null;
    const name = Buffer.from(script.slice(1).slice(-100), 'latin1').toString();
    return { warning: `${name} ${WARNING}`, causes: [root + script, ...settings] };
  }

  clear(): void {
    this.scanned.clear();
  }

  private scan(path: string): boolean {
    const stats = this.files.stat(path);
    if (typeof stats !== 'object') return false;
    const signature = signatureOf(stats);
    if (!this.scanned.has(signature)) {
      const text = this.files.read(path, MAX_SCRIPT_BYTES) ?? '';
      this.scanned.set(signature, this.budget.run(SCAN_MS, () => hasShortOpenTag(text)) ?? /<\?\s/.test(text));
    }
    return this.scanned.get(signature) === true;
  }
}

function hasShortOpenTag(script: string): boolean {
  OPEN_TAG.lastIndex = 0;
  for (let tag = OPEN_TAG.exec(script); tag !== null; tag = OPEN_TAG.exec(script)) {
    if (tag[2] !== undefined) return true;
    if (tag[1] === undefined) continue;
    IN_CODE.lastIndex = OPEN_TAG.lastIndex;
    let token = IN_CODE.exec(script);
    while (token !== null && token[0] !== '?>') token = IN_CODE.exec(script);
    if (token === null) return false;
    OPEN_TAG.lastIndex = IN_CODE.lastIndex;
  }
  return false;
}

/** Whether short tags are on after the node's settings for this version of PHP, and then these `.user.ini` files. */
function areShortTagsOn(version: string, userIniTexts: readonly string[]): boolean {
  const directory = `/etc/php/${version}/fpm`;
  const names = ['php.ini', ...readdirSync(`${directory}/conf.d`).map((name) => `conf.d/${name}`)];
  const ofNode = names.filter((name) => name.endsWith('.ini')).map((name) => readIfPossible(`${directory}/${name}`));
  const value = [...[...ofNode, ...userIniTexts].join('\n').matchAll(SETTING)].at(-1)?.[1];
  return value === undefined || /^(on|1|true|yes)$/i.test(value);
}

function readIfPossible(path: string): string {
  try {
    return readFileSync(path, 'latin1');
  } catch {
    return '';
  }
}
