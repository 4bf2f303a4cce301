import { embedFile } from '../files/embed-file.js';

export const ADDRESS_GUARD_SCRIPT = embedFile(import.meta.url, './address-guard.pl');
