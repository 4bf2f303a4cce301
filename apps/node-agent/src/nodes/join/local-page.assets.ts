import { embedFile } from '#libs/host';

export const PAGE_HTML = embedFile(import.meta.url, './page.html');
export const PAGE_STYLE = embedFile(import.meta.url, './page.css');
export const PAGE_SCRIPT = embedFile(import.meta.url, './page.js');
