import type { Schemas } from '#libs/api-client';
import { expect, PATIENCE_MS } from '../../../../lab/src/checks/expect.js';
import { ClusterApi } from '../../../../lab/src/cluster/api.js';
import type { HostingCluster } from '../../sites/hosting-cluster.js';
import { MANAGER } from '../../support/machines.js';

export const PASSWORD = 'a-password-for-the-lab';

/** Somebody with less than an admin's rights, who uses the CLI. */
export class User {
  constructor(
    private readonly cluster: HostingCluster,
    private readonly token: string,
  ) {}

  static async logIn(cluster: HostingCluster, username: string, password = PASSWORD): Promise<User> {
    const { body } = await cluster.nodes.api.send<{ token: string }>('POST', '/sessions', { username, password });
    return new User(cluster, body.token);
  }

  /** Adds a user, who replaces the first password as the manager demands. */
  static async add(cluster: HostingCluster, name: string, role: string): Promise<User> {
    const currentPassword = `first-${PASSWORD}`;
    await cluster.nodes.api.send('POST', '/users', { name, password: currentPassword, spec: { role } });
    const { token } = await User.logIn(cluster, name, currentPassword);
    const api = new ClusterApi(`unix:${cluster.nodes.stack.httpSocket}`);
    api.useToken(token);
    await api.send('POST', '/users/me/password', { currentPassword, newPassword: PASSWORD });
    return User.logIn(cluster, name);
  }

  /** Returns the command's exit status, and all that it prints. */
  async attempt(...words: string[]): Promise<{ status: number | null; output: string }> {
    const argv = [...this.cluster.nodes.cliArgv(MANAGER.quorumIp, this.token), ...words];
    const { exitCode, stdout, stderr } = await this.cluster.client.exec(argv, { timeoutMs: 2 * PATIENCE_MS });
    return { status: exitCode, output: stdout + stderr };
  }

  async run(...words: string[]): Promise<string> {
    const { status, output } = await this.attempt(...words);
    expect(status === 0, `directorate ${words.join(' ')}: ${output}`);
    return output;
  }

  async expectRefused(reason: RegExp, ...words: string[]): Promise<void> {
    const { status, output } = await this.attempt(...words);
    expect(
      status !== 0 && reason.test(output),
      `directorate ${words.join(' ')} was not refused for ${reason}: ${output}`,
    );
  }

  /** Creates a token, and returns whoever holds it together with its expiry. */
  async addToken(name: string, days: number): Promise<{ holder: User; expiresAt: string }> {
    const output = await this.run('tokens', 'add', name, '--all-scopes', '--days', String(days), '--output', 'json');
    const { secret, spec } = JSON.parse(output.slice(0, output.lastIndexOf('}') + 1)) as Schemas['NewTokenView'];
    return { holder: new User(this.cluster, secret ?? ''), expiresAt: spec.expiresAt };
  }
}
