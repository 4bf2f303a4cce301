import { type BackgroundProcess, killProftpdSession, listProftpdSessions, readProftpdSession } from '#libs/host';

interface Suspect {
  readonly process: BackgroundProcess;
  readonly revoked: ReadonlySet<string>;
}

/** Ends the sessions of logins that were revoked, and disturbs no other client. */
export class RevokedSessions {
  /** A connection keeps the list of accounts that it has opened, so it is watched until its client has logged in. */
  private suspects: readonly Suspect[] = [];

  async end(server: BackgroundProcess | null, revoked: ReadonlySet<string>): Promise<void> {
    if (server === null || revoked.size === 0) return;
    const sessions = await listProftpdSessions(server);
    this.suspects = [...this.suspects, ...sessions.map((process) => ({ process, revoked }))];
    await this.check();
  }

  async check(): Promise<void> {
    const undecided: Suspect[] = [];
    for (const suspect of this.suspects) {
      const session = await readProftpdSession(suspect.process);
      if (session === null) continue;
      if (session.login === null) undecided.push(suspect);
      else if (suspect.revoked.has(session.login)) killProftpdSession(session);
    }
    this.suspects = undecided;
  }
}
