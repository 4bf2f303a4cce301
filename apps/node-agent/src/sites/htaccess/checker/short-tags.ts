import { readdirSync, readFileSync } from 'node:fs';

const OPEN_TAG = /<\?(?:(php|=)|xml|xpacket|mso|([\s\w$/}#@]))/gi;
/** Within code, `?>` ends it unless it is in a string or a block comment. */
const IN_CODE =
  /'[^'\\]*(?:\\.[^'\\]*)*'|"[^"\\]*(?:\\.[^"\\]*)*"|\/\*.*?\*\/|(?:\/\/|#(?!\[)).*?(?=\?>|\n|$)|<<<[ \t]*["']?(\w+)["']?\r?\n(?:.*?\n)??[ \t]*\1\b|__halt_compiler.*|\?>/gs;
const SETTING = /^[ \t]*short_open_tag[ \t]*=[ \t]*["']?(\w*)/gim;

/** Whether a script has code after `<?`, which PHP sends to visitors while short tags are off. */
export function hasShortOpenTag(script: string): boolean {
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
export function areShortTagsOn(version: string, userIniTexts: readonly string[]): boolean {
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
