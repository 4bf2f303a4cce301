import { join } from 'node:path';
import { API_PORT } from '../../../lab/src/cluster/manager-stack.js';

interface Login {
  /** The manager's address. */
  readonly address: string;
  readonly token: string;
  readonly caFile: string;
}

/** Makes the arguments that run the checkout's `directorate` without a stored login. */
export const makeCliArgv = (projectDir: string, { address, token, caFile }: Login): string[] => [
  'env',
  `DIRECTORATE_URL=https://${address}:${API_PORT}`,
  `DIRECTORATE_TOKEN=${token}`,
  `DIRECTORATE_CA_FILE=${caFile}`,
  process.execPath,
  join(projectDir, 'dist/bundle/cli.mjs'),
];
