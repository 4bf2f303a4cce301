/** The agent rejects the command without running it. The outcome is `refused`. */
export class CommandRefused extends Error {
  constructor(
    readonly code: string,
    message: string,
  ) {
    super(message);
    this.name = 'CommandRefused';
  }
}

/** The command was only partly carried out. The outcome is `failed`, and the result says what was done. */
export class CommandFailed extends Error {
  constructor(
    readonly code: string,
    message: string,
    readonly result: unknown,
  ) {
    super(message);
    this.name = 'CommandFailed';
  }
}

/** The agent was stopped during the command, and has since found out what is left of it. The site's owner reads this too. */
export class CommandInterrupted extends CommandFailed {
  constructor(work: string, outcome: string) {
    const message = `The server was restarted during the ${work}. ${outcome}`;
    super('interrupted', message, { forOwner: message });
  }
}
