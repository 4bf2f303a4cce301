import { expect } from '../../../lab/src/checks/expect.js';
import { installServer } from '../cluster/install.js';
import { MAILBOX, RECOVERY, VIRTUAL_IP } from '../cluster/layout.js';
import { addCustomers } from '../cluster-recovery/customers.js';
import { viewFromOutside } from '../cluster-recovery/outside-view.js';
import { pairAgain, recover, rehearse } from '../cluster-recovery/steps.js';
import { enableBackups, KIT_FILE } from '../cluster-recovery/storage.js';
import type { Trial } from './experiment.js';
import { until } from '../cluster/cluster.js';

export const disasterRecovery: Trial = {
  name: 'disaster-recovery',
  about: 'every machine is erased, and one empty server with other addresses becomes the cluster again',
  async run({ cluster, clients, say }) {
    clients.stop();
    say('  Give three sites everything that a site can own, and back the cluster up to S3');
    await addCustomers(cluster);
    await enableBackups(cluster);
    const addresses = { sites: VIRTUAL_IP, mail: MAILBOX.server, published: VIRTUAL_IP };
    const before = await until('all sites to be complete', () => viewFromOutside(cluster, addresses));
    clients.log({ kind: 'before-the-disaster', before });
    await cluster.cli('backups run --wait');

    say('  A recovery is refused while the cluster runs');
    const spare = await installServer(cluster.grounds, RECOVERY.rehearsal);
    await spare.receive([KIT_FILE]);
    const refusal = await spare.refused('directorate-manager recover recovery-kit.json --yes');
    for (const name of ['the manager', ...cluster.machines.map((machine) => machine.name)])
      expect(refusal.includes(`${name} at 10.77.0.`), `${name} was not found running: ${refusal}`);

    say('  Erase every machine');
    for (const machine of cluster.machines) await machine.erase();
    const disaster = { lost: cluster, before, provider: clients.provider, say };
    await rehearse(disaster, spare);
    await pairAgain(disaster, await recover(disaster));
  },
};
