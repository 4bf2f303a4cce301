import { networkInterfaces } from 'node:os';
import { describe, expect, it } from 'vitest';
import { DomainError } from '#libs/errors';
import type { Site } from '../installation/site.js';
import { LocalPostgres } from './local-postgres.js';
import { refuseTakenAddress } from './preflight.js';

type Answer = { readonly exitCode?: number; readonly stdout?: string } | Error;

const PSQL_FAILED = 'psql: error: connection to server on socket "/var/run/postgresql/.s.PGSQL.5432" failed:';
const HEALTHY = '15.18|150018|100|5432|/var/run/postgresql';

const site = (answer: Answer): Site => ({
  settingsDir: '/nowhere',
  stateDir: '/nowhere',
  runDir: '/nowhere',
  now: () => new Date(),
  commands: {
    run: () =>
      answer instanceof Error
        ? Promise.reject(answer)
        : Promise.resolve({ exitCode: 0, stdout: '', stderr: '', ...answer }),
  },
});

describe(LocalPostgres.name, () => {
  const failed = (words: string): Site =>
    site(new DomainError('command-failed', `runuser -u postgres … 'unix_socket_directories': exit 1: ${words}`));

  it.each([
    ['runuser: user postgres does not exist or the user entry does not contain all the required fields', 'apt install'],
    ['runuser: failed to execute psql: No such file or directory', 'apt install postgresql'],
    ['Error: You must install at least one postgresql-client-<version> package', 'apt install postgresql'],
    [
      'psql: error: connection to server on socket "/var/run/postgresql/.s.PGSQL.5432" failed: No such file or directory\n\tIs the server running locally and accepting connections on that socket?',
      'systemctl start postgresql',
    ],
    [`${PSQL_FAILED} Connection refused`, 'systemctl start postgresql'],
    [`${PSQL_FAILED} FATAL:  the database system is starting up`, 'Wait until pg_isready succeeds'],
    [`${PSQL_FAILED} FATAL:  Peer authentication failed for user "postgres"`, 'Allow peer authentication'],
    [`${PSQL_FAILED} fe_sendauth: no password supplied`, 'Allow peer authentication'],
    [`${PSQL_FAILED} FATAL:  sorry, too many clients already`, '/var/log/postgresql'],
  ])('says how to fix %j', async (words, mend) => {
    const finding = await new LocalPostgres(failed(words), 0).check();
    expect(finding.state).toBe('fault');
    expect(finding.mend).toContain(mend);
  });

  it.each([
    ['', 'LC_ALL=C.UTF-8 pg_createcluster 17 main --start'],
    ['17 main 5432 down postgres /var/lib/postgresql/17/main\n', 'systemctl start postgresql'],
  ])('says how to get a running server if the clusters are %j', async (clusters, advice) => {
    const answers: Record<string, Site> = {
      runuser: failed(`${PSQL_FAILED} No such file or directory`),
      pg_lsclusters: site({ stdout: clusters }),
      psql: site({ stdout: 'psql (PostgreSQL) 17.6 (Debian 17.6-0+deb13u1)\n' }),
    };
    const commands: Site['commands'] = { run: (command) => answers[command.program]!.commands.run(command) };
    expect((await new LocalPostgres({ ...site({}), commands }, 0).check()).mend).toContain(advice);
  });

  it.each(['starting up', 'not yet accepting connections', 'in recovery mode'])(
    'waits for a server that is %s',
    async (state) => {
      const answers = [failed(`${PSQL_FAILED} FATAL:  the database system is ${state}`)];
      const commands: Site['commands'] = {
        run: (command) => (answers.shift() ?? site({ stdout: HEALTHY })).commands.run(command),
      };
      expect((await new LocalPostgres({ ...site({}), commands }).check()).state).toBe('good');
    },
  );

  it.each([
    [HEALTHY, 'good'],
    ['15.18|150018|30|5432|/var/run/postgresql', 'warning'],
    ['13.9|130009|100|5432|/var/run/postgresql', 'fault'],
  ])('judges %s', async (stdout, state) => {
    expect((await new LocalPostgres(site({ stdout })).check()).state).toBe(state);
  });
});

describe(refuseTakenAddress.name, () => {
  const [own = ''] = Object.values(networkInterfaces()).flatMap((all) =>
    (all ?? []).filter(({ family }) => family === 'IPv4').map(({ address }) => address),
  );
  const duplicate = `ARPING ${own} from 0.0.0.0 eth0\nUnicast reply from ${own} [02:42:AC:11:00:09]  0.6ms\n`;

  it('names the other host that already uses the address', async () => {
    await expect(refuseTakenAddress(site({ exitCode: 1, stdout: duplicate }), own)).rejects.toThrow(
      '02:42:AC:11:00:09',
    );
  });

  it('continues when no host answers, or when the check cannot be run', async () => {
    await refuseTakenAddress(site({ stdout: `ARPING ${own} from 0.0.0.0 eth0\n` }), own);
    await refuseTakenAddress(site(new Error('no arping')), own);
  });
});
