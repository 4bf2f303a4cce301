import { expectEqual } from '../../../lab/src/checks/expect.js';
import { addBlog, removeBlog } from '../nfs/blog.js';
import { addDeniedFiles, deployReleases, remountStore } from '../nfs/changes.js';
import { countCachedPages, countUncachedPages } from '../nfs/operations.js';
import type { Trial } from './experiment.js';

export const wordpressOnNfs: Trial = {
  name: 'wordpress-on-nfs',
  about: 'a page of WordPress needs few NFS operations, a cached page none, and no cache hides a change or a remount',
  async run(experiment) {
    const { cluster, say } = experiment;
    const holder = await cluster.findHolder('store-main');
    const server = cluster.otherServer(holder);
    // With delegations, most opens would not reach the NFS server, and the counts would be too low.
    expectEqual(await holder.run('cat /proc/sys/fs/leases-enable'), '0\n', `the leases of ${holder.name}`);
    await experiment.withoutClients(async () => {
      say('  Install WordPress');
      await addBlog(cluster, holder);
      say(`  Count the NFS operations of ${server.name}`);
      await countUncachedPages(server, say);
      await countCachedPages(server, say);
      say(`  ${holder.name} changes a script, adds a file and swaps the document root, and ${server.name} serves them`);
      await deployReleases(cluster, holder, server);
      say(`  ${holder.name} adds files behind an .htaccess, and ${server.name} never serves them`);
      await addDeniedFiles(holder, server);
    });
    await experiment.observe(`The store is mounted again on ${server.name}`, () => remountStore(server));
    await removeBlog(cluster);
  },
};
