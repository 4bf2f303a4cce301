import type { Hosts, Layout } from './hosts.js';
import { type Command, listCommands } from '../shared/guides.js';

/** A shell script, or a function for what a host cannot do to itself, such as a power cut. */
export type Preparation = string | ((hosts: Hosts) => Promise<unknown>);

/** How to run the commands that begin with some words. Most commands need no such note. */
export interface Step {
  /** The host that runs the command. The default is the manager's host. */
  readonly on?: string;
  /** Prepares what the text before the command asks for. A script runs on the same host as the command. */
  readonly before?: Preparation;
  /** For each placeholder, a shell script that prints its value. `KEY-OF-NAME` is always filled in. */
  readonly fill?: Readonly<Record<string, string>>;
  /** The answers to the command's prompts. The default is a password. */
  readonly stdin?: string;
  /** Environment variables that answer the prompts of a program that does not read its standard input. */
  readonly env?: Readonly<Record<string, string>>;
  /** True if the command depends on work that the nodes are still doing, so it is repeated until it succeeds. */
  readonly isRepeated?: boolean;
  /** What the output must contain, where the guide promises it. */
  readonly shows?: RegExp;
  /** True if the command runs until it is interrupted. It passes if it is still running after a few seconds. */
  readonly isEndless?: boolean;
}

export interface PageFixture {
  readonly page: string;
  /** The headings of the sections to follow, if the page has alternatives. The default is the whole page. */
  readonly sections?: readonly string[];
  /** Sets up the page's prerequisites. A script runs on the manager's host. */
  readonly before?: Preparation;
  readonly steps?: Readonly<Record<string, Step>>;
}

/** Pages that are followed one after the other on one fresh cluster. */
export interface Tour extends Layout {
  /** True if `/srv/imports` must have `wordpress.tar.gz`, which is downloaded before the tour is cut off. */
  readonly needsWordpress?: boolean;
  readonly pages: readonly PageFixture[];
}

export const PASSWORD = 'Correct-horse-battery-staple-9';

export const findStep = ({ steps = {} }: PageFixture, command: string): Step | undefined =>
  Object.entries(steps).find(([beginning]) => command.startsWith(beginning))?.[1];

export const selectCommands = ({ page, sections }: PageFixture): Command[] =>
  listCommands(page).filter(({ section }) => sections?.includes(section) ?? true);

/** The verdict comes from a director's requests to each node's own address, so it needs no IPVS. */
export const VERIFY_SITE: Readonly<Record<string, Step>> = {
  'directorate sites verify': { isRepeated: true, shows: /2 of 2 would pass/ },
};

/** A script that prints the name or ID of the first row of a list. */
export const firstOf = (list: string): string => `directorate ${list} -o name | sed -n 1p`;

/** The guides advise a long outage tolerance for slow nodes. It keeps writer roles in place on a busy test machine. */
export const TOLERATE_SLOW_NODES = 'directorate redundancy update --outage-tolerance 20s';
