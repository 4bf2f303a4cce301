import { embedFile } from '../files/embed-file.js';

export const ADMIT_SESSION_SCRIPT = embedFile(import.meta.url, './admit-session.pl');
export const START_SESSION_SCRIPT = embedFile(import.meta.url, './start-session.sh');
const START_CONNECTION_SCRIPT = embedFile(import.meta.url, './start-connection.sh');

/** `program` is the part of OpenSSH that serves one connection. `run` has the directories `etc`, `node-etc` and `empty`. */
export const renderConnectionScript = (run: string, program: string): string =>
  START_CONNECTION_SCRIPT.replace('@RUN@', () => run).replace('@PROGRAM@', () => program);
