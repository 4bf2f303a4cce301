import { join } from 'node:path';
import { type Connection, createConnection } from 'mysql2/promise';
import type { Schemas } from '#libs/api-client';
import { databaseSocketPath } from '#libs/contracts';
import { eventually, expectEqual, type Measure, PATIENCE_MS, waitUnless } from '../../../lab/src/checks/expect.js';
import { APP_SERVERS, DATABASE_PASSWORD, type HostingCluster } from '../sites/hosting-cluster.js';
import type { ScenarioMember } from '../support/machines.js';
import type { Scenario } from '../support/scenario.js';

const CULPRIT = 'counter';
const NEIGHBOUR = 'bakery';
const ROLE = 'database-main';
const BLAME = `The database ${CULPRIT} of the site ${CULPRIT} holds it up`;
const [FIRST, SECOND, THIRD] = APP_SERVERS;

const otherThan = (node: ScenarioMember): ScenarioMember => (node === FIRST ? SECOND : FIRST);

/** One customer's DELETE holds the standby up, and another customer judges the service. */
class LagTrial {
  private confirmedRows = 0;
  private tableLock: Connection | undefined;

  constructor(
    private readonly cluster: HostingCluster,
    private readonly serviceId: string,
    private readonly measure: Measure,
  ) {}

  async createTables(): Promise<void> {
    await this.untilAnswered(NEIGHBOUR, 'CREATE TABLE sale (id int AUTO_INCREMENT PRIMARY KEY)');
    await this.untilAnswered(CULPRIT, 'CREATE TABLE hits AS SELECT seq AS n FROM seq_1_to_500');
  }

  /** The order follows the DELETE at once, before any report shows a lag. */
  async handOver(): Promise<void> {
    const writer = await this.holdStandbyUp();
    await this.cluster.cli('redundancy', 'handover', ROLE, otherThan(writer).name);
    await this.sellUntilShown(['redundancy', 'roles', ROLE], 'the holder keeps serving');
    await this.sellUntilShown(['databases', 'services', 'list'], 'degraded', BLAME);
    await this.sellUntilShown(['alarms', 'list'], 'The database service main is degraded', BLAME);
    await this.finishMove(writer, 'a handover');
  }

  async drain(): Promise<void> {
    const writer = await this.holdStandbyUp();
    await this.sellUntilShown(['databases', 'services', 'list'], 'degraded');
    await this.sellUntilShown(['redundancy', 'handover', ROLE, '--dry-run'], `The database ${CULPRIT} holds it up`);
    await this.cluster.cli('maintenance', 'start', writer.name, '--for', '1h');
    await this.sellUntilShown(['maintenance', 'list', writer.name], 'the holder keeps serving', CULPRIT);
    await this.finishMove(writer, 'maintenance');
    await this.cluster.cli('maintenance', 'end', writer.name);
  }

  async failOver(): Promise<void> {
    const writer = await this.holdStandbyUp();
    await this.sellUntilShown(['databases', 'services', 'list'], 'degraded');
    await this.cluster.nodes.powerOff(writer);
    await eventually('the failover to say what it waits for', PATIENCE_MS, async () => {
      const shown = await this.cluster.cli('databases', 'services', 'list');
      waitUnless(shown.includes('It is taking over') && shown.includes(BLAME), shown);
      return true;
    });
    this.releaseStandby();
    await this.expectAllRows('a failover');
    await this.cluster.nodes.powerOn(writer);
    await this.cluster.untilDatabaseIsProtected(writer);
  }

  releaseStandby(): void {
    this.tableLock?.destroy();
  }

  /** A lock makes the DELETE last on the standby until it is released, however fast the machine is. Returns the writer. */
  private async holdStandbyUp(): Promise<ScenarioMember> {
    const writer = await this.cluster.untilDatabaseIsProtected();
    const socketPath = join(this.cluster.directory, otherThan(writer).name, this.serviceId, 'run/mysqld.sock');
    const connection = await createConnection({ socketPath, user: 'root' });
    this.tableLock = connection.on('error', () => undefined);
    await eventually('the table on the standby', PATIENCE_MS, () =>
      connection.query(`LOCK TABLES ${CULPRIT}.hits READ`),
    );
    await this.query(CULPRIT, 'DELETE FROM hits LIMIT 100');
    return writer;
  }

  /** Every write of the neighbour must succeed, until the command has printed all of the texts. */
  private async sellUntilShown(command: string[], ...texts: string[]): Promise<void> {
    const failures: string[] = [];
    await eventually(`"${command.join(' ')}" to show ${texts.join(' and ')}`, PATIENCE_MS, async () => {
      const shown = await this.cluster.cli(...command);
      await this.query(NEIGHBOUR, 'INSERT INTO sale VALUES ()').then(
        () => (this.confirmedRows += 1),
        (error: unknown) => failures.push(String(error)),
      );
      waitUnless(failures.length > 0 || texts.every((text) => shown.includes(text)), shown);
      return true;
    });
    expectEqual(failures, [], "the neighbour's failed writes");
  }

  private async finishMove(former: ScenarioMember, cause: string): Promise<void> {
    this.releaseStandby();
    await this.cluster.untilDatabaseIsProtected(former);
    await this.expectAllRows(cause);
  }

  private async expectAllRows(cause: string): Promise<void> {
    const rows = Number(await this.untilAnswered(NEIGHBOUR, 'SELECT COUNT(*) FROM sale'));
    expectEqual(rows, this.confirmedRows, `the neighbour's rows after ${cause}`);
    this.measure(`${cause} with a standby that is behind: all ${rows} rows of the neighbour are there`);
  }

  private async untilAnswered(site: string, sql: string): Promise<string> {
    const { value } = await eventually(sql, PATIENCE_MS, async () => ({ answer: await this.query(site, sql) }));
    return value.answer;
  }

  private query(site: string, sql: string): Promise<string> {
    const login = ['-S', databaseSocketPath(this.serviceId), '-u', site, `-p${DATABASE_PASSWORD}`];
    return this.cluster.nodes.run(THIRD, 'mariadb', '-N', ...login, site, '-e', sql);
  }
}

export const standbyLag: Scenario<HostingCluster> = {
  name: 'standby-lag',
  about:
    'a database standby is behind: it says so, planned moves wait while sites keep writing, a failover loses nothing',
  run: async (cluster, measure) => {
    for (const site of [CULPRIT, NEIGHBOUR]) await cluster.createSiteWithDatabase(site);
    const service = await cluster.nodes.api.byName<Schemas['DatabaseServiceView']>('/database-services', 'main');
    const trial = new LagTrial(cluster, service?.id ?? '', measure);
    try {
      await trial.createTables();
      await trial.handOver();
      await trial.drain();
      await trial.failOver();
    } finally {
      trial.releaseStandby();
    }
  },
};
