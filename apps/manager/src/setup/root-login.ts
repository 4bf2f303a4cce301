import { join } from 'node:path';
import { type ManagerConfig, readCliConfig, writeCliConfig } from '#libs/config';
import { asOwnerOf, type Owner } from '#libs/installation';
import { token } from '../init/token.js';
import type { Site } from '../installation/site.js';
import { panelUrl } from './cluster-name.js';
import type { PrintLine } from './print-line.js';

const USER = 'root-cli';

export interface OwnManager {
  readonly config: ManagerConfig;
  readonly owner: Owner;
  readonly quorumIp: string;
  /** A login at this address is replaced, if the quorum IP has changed. */
  readonly formerQuorumIp?: string | undefined;
}

/** Saves a token for root's `directorate` command, unless root has logged in before. Root can create one anyway. */
export async function logRootIn(
  site: Site,
  { config, owner, quorumIp, formerQuorumIp }: OwnManager,
  print: PrintLine,
): Promise<void> {
  const { file, url } = readCliConfig(site.environment ?? {});
  const isOutdated =
    formerQuorumIp !== undefined && formerQuorumIp !== quorumIp && url === panelUrl(config, formerQuorumIp);
  if ((url !== null && !isOutdated) || config.apiPort === 0) return;
  const issued = await asOwnerOf(owner, () => token(config, USER, site.now()));
  writeCliConfig(file, { ...issued, url: panelUrl(config, quorumIp), caFile: join(config.stateDir, 'pki', 'ca.pem') });
  print(`Command line  logged in as ${USER}; the token is in ${file}`);
}
