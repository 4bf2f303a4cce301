import { embedFile } from '../files/embed-file.js';

export const SCAN_PAGES_SCRIPT = embedFile(import.meta.url, './scan-pages.pl');

export const PREPEND_SCRIPT = embedFile(import.meta.url, './prepend.pl');
