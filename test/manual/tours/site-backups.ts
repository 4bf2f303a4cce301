import { type PageFixture, PASSWORD, type Step } from '../fixture.js';
import { OUTSIDE, startSshServer } from '../outside.js';

/** The day comes from the list, because midnight may have passed since the backup. */
const NEWEST_DAY = `directorate sites backups list shop | grep -m 1 -oE '^[0-9-]{10} ' | tr -d ' '`;
const ON_FIRST_NODE: Step = { on: 'storage-1' };
const ON_SECOND_NODE: Step = { on: 'storage-2' };

const BACKUP_HOST = `install -d -o backup /srv/backup-home /srv/sites
  usermod --home /srv/backup-home --shell /bin/sh backup
  echo 'backup:${PASSWORD}' | chpasswd
  ${startSshServer('nas.example')}`;

/** It needs a virtual IP, an app server, and the nodes `storage-1` and `storage-2`. */
export const SITE_BACKUPS: PageFixture = {
  page: 'backup.md',
  before: (hosts) => hosts.mustRun(OUTSIDE, BACKUP_HOST),
  steps: {
    'test -f': ON_FIRST_NODE,
    'ssh-copy-id': {
      ...ON_FIRST_NODE,
      before: `printf '#!/bin/sh\\necho ${PASSWORD}\\n' >ask-password; chmod +x ask-password`,
      env: { SSH_ASKPASS: './ask-password', SSH_ASKPASS_REQUIRE: 'force' },
    },
    'echo ': ON_FIRST_NODE,
    'directorate-agent backup': {
      ...ON_FIRST_NODE,
      // The store is added after the restart, because the agent of this tier forgets its disks when it stops.
      before: async (hosts) => {
        await hosts.restartAgent('storage-1');
        await hosts.mustRun(
          hosts.manager,
          `directorate stores add main --node storage-1 --size 100G --wait
          directorate sites add shop.example --wait
          echo 'The shop' >/srv/exported-stores/main/shop/html/index.html`,
        );
      },
    },
    'directorate sites backups restore': { fill: { '2026-12-20': NEWEST_DAY } },
    // `--day` selects the last backup up to that day, so any later day will do.
    'directorate-agent restore shop': { ...ON_FIRST_NODE, fill: { '2026-12-20': 'date -d tomorrow +%F' } },
    'directorate nodes remove': {
      before: async (hosts) => {
        await hosts.mustRun(
          'storage-1',
          'cp --parents /etc/default/directorate-agent /etc/directorate/backup-password .',
        );
        await hosts.powerOff('storage-1');
        await hosts.mustRun('storage-2', 'rm -r /srv/exported-stores/main/*; cp -r etc /');
      },
    },
    'directorate-agent restore --all': ON_SECOND_NODE,
    'restic ': { on: OUTSIDE, env: { RESTIC_PASSWORD_FILE: 'etc/directorate/backup-password' } },
  },
};
