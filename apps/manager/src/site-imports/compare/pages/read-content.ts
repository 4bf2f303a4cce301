import { crc32 } from 'node:zlib';
import { legacyHookDecode, normalizeEncoding } from '@exodus/bytes/encoding.js';
import { Parser } from 'htmlparser2';
import { isText, type Resource } from './fetch-resource.js';

/** A piece of text. Its slot identifies its place in the document, and stays the same when only the text changes. */
export interface Block {
  readonly slot: number;
  readonly text: string;
}

export interface Reference {
  readonly kind: 'page' | 'asset';
  readonly url: URL;
  readonly slot: number;
  /** The text of a link. */
  label: string;
  /** Whether the markup says that the link is not for crawlers, or that it changes something. */
  readonly isAction: boolean;
}

/** What a visitor notices of a resource. Scripts, comments and form tokens in a page are left out. */
export interface Content {
  readonly title: Block[];
  readonly text: Block[];
  readonly references: Reference[];
  /** Whether the page nests its elements so deeply that its end was not read. */
  isCutOff?: boolean;
}

const HIDDEN = new Set(['script', 'style', 'template']);
const INLINE = new Set('a abbr b code em font i mark small span strong sub sup time u'.split(' '));
const ASSET_RELATIONS = /\b(stylesheet|icon|preload|modulepreload|manifest)\b/i;
const STYLE_URL = /url\( {0,9}["']?([^"'()\s]{1,2000})["']? {0,9}\)|@import {1,9}["']([^"'\s]{1,2000})["']/g;
/** The parser's time grows with the square of the depth. Browsers stop nesting at about the same depth. */
const DEPTH_MAX = 512;
const REFERENCES_MAX = 5000;
export const URL_LENGTH_MAX = 2000;

export const isHtml = ({ type }: Resource): boolean => type === 'text/html' || type === 'application/xhtml+xml';

/** Reads a page in the character set that a browser would use, so that a wrong one shows up as different text. */
function decodeBody(resource: Resource): string {
  const { body, charset } = resource;
  if (!isHtml(resource)) return legacyHookDecode(body);
  const declared = /<meta[^<>]{1,200}charset=["']?([\w-]+)/i.exec(body.toString('latin1', 0, 8192))?.[1];
  return legacyHookDecode(body, normalizeEncoding(charset ?? declared ?? '') ?? 'windows-1252');
}

function addReference(
  { references }: Content,
  written: string | undefined,
  base: URL,
  rest: Omit<Reference, 'url' | 'label'>,
): Reference | null {
  if (!written || references.length >= REFERENCES_MAX || !URL.canParse(written, base.href)) return null;
  const url = new URL(written, base);
  if (url.protocol !== 'http:' && url.protocol !== 'https:') return null;
  url.hash = '';
  if (url.href.length > URL_LENGTH_MAX) return null;
  const reference = { ...rest, url, label: '' };
  references.push(reference);
  return reference;
}

const listStyleUrls = (style: string): (string | undefined)[] =>
  Array.from(style.matchAll(STYLE_URL), (match) => match[1] ?? match[2]);

function listAssets(name: string, attributes: Readonly<Record<string, string>>): (string | undefined)[] {
  const { src, srcset = '', poster, href, rel = '', style = '' } = attributes;
  return [
    ...(name === 'iframe' ? [] : [src, attributes['data-src'], poster]),
    ...(srcset.startsWith('data:') ? [] : srcset.split(/,\s/).map((one) => one.trim().split(/\s/)[0])),
    name === 'link' && ASSET_RELATIONS.test(rel) ? href : undefined,
    ...listStyleUrls(style),
  ];
}

function readMarkup(source: string, url: URL, xmlMode: boolean): Content {
  const content: Content = { title: [], text: [], references: [] };
  const root = { name: '', slot: 0, children: 0, isHidden: false };
  const open = [root];
  let [base, text] = [url, ''];
  let link: Reference | null = null;
  const current = (): typeof root => open.at(-1) ?? root;
  const endBlock = (): void => {
    const { name, slot, children, isHidden } = current();
    const place = { kind: 'asset', slot, isAction: false } as const;
    if (name === 'style') for (const one of listStyleUrls(text)) addReference(content, one, base, place);
    if (xmlMode && name === 'loc') addReference(content, text.trim(), base, { ...place, kind: 'page' });
    const blocks = name === 'title' && content.title.length === 0 ? content.title : content.text;
    if (!isHidden && /\S/.test(text)) blocks.push({ slot: crc32(String(children), slot), text });
    text = '';
  };
  const parser: Parser = new Parser(
    {
      onopentag(name, attributes) {
        if (!INLINE.has(name)) endBlock();
        const parent = current();
        parent.children += 1;
        const slot = crc32(`${name} ${parent.children}`, parent.slot);
        if (open.push({ name, slot, children: 0, isHidden: parent.isHidden || HIDDEN.has(name) }) > DEPTH_MAX) {
          content.isCutOff = true;
          parser.pause();
        }
        const { href, src, rel = '', onclick = '' } = attributes;
        if (name === 'base' && href && href.length <= URL_LENGTH_MAX && URL.canParse(href, url.href))
          base = new URL(href, url);
        for (const asset of listAssets(name, attributes))
          addReference(content, asset, base, { kind: 'asset', slot, isAction: false });
        const isAction =
          /nofollow/i.test(rel) ||
          onclick.includes('confirm') ||
          'data-method' in attributes ||
          'data-confirm' in attributes;
        const place = { kind: 'page', slot, isAction } as const;
        if (name === 'a') link = addReference(content, href, base, place);
        if (name === 'area' || name === 'frame' || name === 'iframe') addReference(content, href ?? src, base, place);
      },
      ontext(piece) {
        text += piece;
        if (link !== null) link.label += piece;
      },
      onclosetag(name) {
        if (!INLINE.has(name)) endBlock();
        if (name === 'a') link = null;
        if (open.length > 1) open.pop();
      },
    },
    { xmlMode },
  );
  parser.end(source);
  endBlock();
  return content;
}

export function readContent(resource: Resource, url: URL): Content {
  const { type } = resource;
  if (!isText(type)) return { title: [], text: [], references: [] };
  const source = decodeBody(resource);
  if (isHtml(resource) || type.endsWith('xml')) return readMarkup(source, url, !isHtml(resource));
  // Minified code has hardly any spaces, and is divided into words at its punctuation.
  const lines = source.replace(/[;,{}]/g, '$& ').split('\n', 50_000);
  const content: Content = { title: [], text: lines.map((text, slot) => ({ slot, text })), references: [] };
  if (type === 'text/css')
    for (const one of listStyleUrls(source))
      addReference(content, one, url, { kind: 'asset', slot: 0, isAction: false });
  return content;
}
