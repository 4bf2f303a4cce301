import { type PageFixture, PASSWORD, type Step } from '../fixture.js';
import { OUTSIDE, startSshServer } from '../outside.js';

/** The day comes from the list, because midnight may have passed since the backup. */
const NEWEST_DAY = `directorate backups list shop | grep -m 1 -oE '^[0-9-]{10} ' | tr -d ' '`;
const ON_FIRST_NODE: Step = { on: 'storage-1' };

const BACKUP_HOST = `install -d -o backup /srv/backup-home /srv/sites
  usermod --home /srv/backup-home --shell /bin/sh backup
  echo 'backup:${PASSWORD}' | chpasswd
  ${startSshServer('nas.example')}`;

const READ_WITH_KIT = `grep '"password"' recovery-kit.json | cut -d '"' -f 4 >backup-password
  test -f ~/.ssh/id_ed25519 || ssh-keygen -q -t ed25519 -N '' -f ~/.ssh/id_ed25519
  cat ~/.ssh/id_ed25519.pub >>/srv/backup-home/.ssh/authorized_keys`;

/** It needs a virtual IP, an app server, and the node `storage-1`. */
export const SITE_BACKUPS: PageFixture = {
  page: 'backup.md',
  before: (hosts) => hosts.mustRun(OUTSIDE, BACKUP_HOST),
  steps: {
    'directorate backups ssh-key': {
      before: `printf '#!/bin/sh\\necho ${PASSWORD}\\n' >ask-password; chmod +x ask-password`,
      env: { SSH_ASKPASS: './ask-password', SSH_ASKPASS_REQUIRE: 'force' },
    },
    'directorate backups enable': {
      before: `directorate stores add main --node storage-1 --size 100G --wait
        directorate sites add shop.example --wait
        echo 'The shop' >/srv/exported-stores/main/shop/html/index.html`,
    },
    'directorate backups status': {
      // The manager's backup needs systemd.
      before: 'directorate backups run --no-manager --wait',
      isRepeated: true,
      shows: /main +storage-1 +done/,
    },
    'directorate backups files': { fill: { '2026-12-20': NEWEST_DAY }, shows: /index\.html +file/ },
    'directorate backups restore': { fill: { '2026-12-20': NEWEST_DAY } },
    // `--day` selects the last backup up to that day, so any later day will do.
    'directorate-agent restore shop': { ...ON_FIRST_NODE, fill: { '2026-12-20': 'date -d tomorrow +%F' } },
    'restic ': { on: OUTSIDE, before: READ_WITH_KIT, env: { RESTIC_PASSWORD_FILE: 'backup-password' } },
  },
};
