import { type Finding, warning } from '#libs/installation';
import type { StateDirectory } from '../../shared/state-directory.js';
import { KEPT_PORTS_FILE, readKeptPorts } from '../../sites/sandbox/kept-ports.js';

export async function checkKeptPorts(directory: StateDirectory): Promise<Finding[]> {
  const ports = await readKeptPorts(directory);
  if (ports.length === 0) return [];
  return [
    warning('Ports of sites', {
      found: `an upgrade has kept these ports open to sites: ${ports.join(', ')}`,
      effect: 'Every site on this node can connect to the programs that listen there.',
      mend: `Open what sites need with "directorate firewall rules add NAME --ports PORT --sources sites", then delete ${directory.pathOf(KEPT_PORTS_FILE)}`,
    }),
  ];
}
