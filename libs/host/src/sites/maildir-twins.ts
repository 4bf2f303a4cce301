import { embedFile } from '../files/embed-file.js';

export const REMOVE_MAILDIR_TWINS_SCRIPT = embedFile(import.meta.url, './maildir-twins.pl');
