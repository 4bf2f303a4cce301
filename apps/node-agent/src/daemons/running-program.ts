/** `later` means that the program will be restarted without the admin, once it is its turn. */
export type RestartOutcome = 'restarted' | 'later' | { readonly remedy: string };

/** A program that the agent keeps running. */
export interface RunningProgram {
  readonly name: string;
  readonly pid: number;
  /** Restarts the program unless that would interrupt a service. It may leave the start to the next reconciliation. */
  restartIfHarmless(): Promise<RestartOutcome>;
}
