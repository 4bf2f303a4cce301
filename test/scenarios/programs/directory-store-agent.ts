/** The agent, with shared directories in place of NFS. Nothing else is changed. */
import '../../shared/servers/directory-stores.js';

await import('../../../apps/node-agent/src/main.js');
