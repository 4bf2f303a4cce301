import { embedFile } from '../files/embed-file.js';

export const DATABASE_FORWARDER_SCRIPT = embedFile(import.meta.url, './database-forwarder.pl');
