import { embedFile } from '../files/embed-file.js';

export const CLEAN_SESSIONS_SCRIPT = embedFile(import.meta.url, './clean-sessions.pl');
