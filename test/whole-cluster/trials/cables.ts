import { OUTAGE_TOLERANCE_SECONDS } from '../cluster/layout.js';
import type { Trial } from './experiment.js';

export const cables: Trial = {
  name: 'cables',
  about: 'each server in turn is unplugged until the other serves every client, and then all nodes at once',
  async run(experiment) {
    const { servers, machines } = experiment.cluster;
    for (const server of servers) {
      await experiment.observe(`${server.name} is unplugged`, () =>
        server.unplugDuring(() => experiment.untilServed()),
      );
    }
    await experiment.observe('All nodes are unplugged', () =>
      Promise.all(machines.map((machine) => machine.unplugFor(2 * OUTAGE_TOLERANCE_SECONDS * 1000))),
    );
  },
};
