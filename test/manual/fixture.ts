import type { MachineRole } from '#libs/domain';

/** How to run the commands that begin with some words. Most commands need no such note. */
export interface Step {
  /** The host that runs the command. The default is the manager's host. */
  readonly on?: string;
  /** A shell script that prepares what the text before the command asks for. */
  readonly before?: string;
  /** For each placeholder, a shell script that prints its value. `KEY-OF-NAME` is always filled in. */
  readonly fill?: Readonly<Record<string, string>>;
  /** The answers to the command's prompts. The default is a password. */
  readonly stdin?: string;
  /** True if the command depends on work that the nodes are still doing, so it is repeated until it succeeds. */
  readonly isRepeated?: boolean;
  /** True if the command runs until it is interrupted. It passes if it is still running after a few seconds. */
  readonly isEndless?: boolean;
}

export interface PageFixture {
  readonly page: string;
  /** A shell script that sets up the page's prerequisites on the manager's host. */
  readonly before?: string;
  readonly steps?: Readonly<Record<string, Step>>;
}

/** Pages that are followed one after the other on one fresh cluster. */
export interface Tour {
  readonly name: string;
  /** The first three bytes of the hosts' addresses. The manager has the address 11. */
  readonly network: string;
  /** The hosts with agents, and the roles with which they join. A host without roles is left for a page to add. */
  readonly hosts: Readonly<Record<string, readonly MachineRole[]>>;
  readonly pages: readonly PageFixture[];
}

export const PASSWORD = 'Correct-horse-battery-staple-9';

export const findStep = ({ steps = {} }: PageFixture, command: string): Step | undefined =>
  Object.entries(steps).find(([beginning]) => command.startsWith(beginning))?.[1];
