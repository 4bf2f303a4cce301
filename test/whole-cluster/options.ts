import { randomInt } from 'node:crypto';
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { CLIENT_KINDS, type ClientKind } from './clients/attempt.js';
import { ROUTED_PROVIDER } from './routed/scenario.js';
import { findSuite } from '../../lab/src/install/wishes.js';

export const USAGE = `usage: npm run whole-cluster -- [TRIAL…] [OPTIONS]
       npm run whole-cluster -- --guides [STAGE…] [OPTIONS]
       npm run whole-cluster -- routed-provider [OPTIONS]
       npm run whole-cluster -- power-cut-times [--cuts N] [--clients KIND,…] [OPTIONS]
       npm run whole-cluster -- store-pause [--cuts N] [OPTIONS]
       npm run whole-cluster -- list
       npm run chaos -- [--minutes N] [--faults N] [--seed S] [--from N] [--only KIND,…] [OPTIONS]

  --guides         follow the guides for two servers, instead of running trials
  --debian 12|13   the release to install; 12 by default
  --packages DIR   use packages that are already built
  --resume         boot the disks of the last run, instead of installing again
  --keep           leave the machines running at the end, until Ctrl-C
  --keep-going     go on after a failed trial or a violation, if the cluster recovers`;

export interface Options {
  /** The trials to run, or the stages of the guides. An empty list means the default trials. */
  readonly trials: readonly string[];
  /** A directory with built packages. If undefined, the packages are built first. */
  readonly packages: string | undefined;
  /** The code name of the Debian release. */
  readonly suite: string;
  readonly followsGuides: boolean;
  /** The scenario `routed-provider` has a cluster of its own. */
  readonly isRouted: boolean;
  readonly isResumed: boolean;
  readonly isKept: boolean;
  /** If true, a failed trial or a violation fails the run only at its end, as long as the cluster recovers. */
  readonly keepsGoing: boolean;
  /** How often `power-cut-times` and `store-pause` repeat each power cut. */
  readonly cuts: number;
  /** The clients that run together in `power-cut-times`. An empty list means each usual group in turn. */
  readonly clientKinds: readonly ClientKind[];
  readonly chaos: ChaosOptions;
}

/** The chaos run ends when either of its limits is reached. */
export interface ChaosOptions {
  readonly minutes: number;
  readonly faults: number;
  readonly seed: number;
  /** The number of the first fault in the seed's sequence. */
  readonly from: number;
  /** The kinds of fault to choose from. An empty list means all. */
  readonly kinds: readonly string[];
}

const DEFAULT_MINUTES = 30;

/** Throws for unknown arguments. */
export function readOptions(args: readonly string[]): Options {
  const text = { type: 'string' } as const;
  const flag = { type: 'boolean', default: false } as const;
  const { values, positionals } = parseArgs({
    args: [...args],
    allowPositionals: true,
    options: {
      guides: flag,
      debian: text,
      packages: text,
      resume: flag,
      keep: flag,
      cuts: text,
      clients: text,
      minutes: text,
      faults: text,
      seed: text,
      from: text,
      only: text,
      'keep-going': flag,
    },
  });
  if (values.guides && values.resume)
    throw new RangeError('--guides cannot be combined with --resume. To continue a run, name its next stages.');
  const isRouted = positionals.includes(ROUTED_PROVIDER.name);
  if (isRouted && (values.guides || positionals.length > 1))
    throw new RangeError(`${ROUTED_PROVIDER.name} runs alone.`);
  const faults = readWholeNumber('faults', values.faults);
  return {
    trials: positionals,
    packages: values.packages === undefined ? undefined : resolve(values.packages),
    suite: findSuite(values.debian ?? '12'),
    followsGuides: values.guides,
    isRouted,
    isResumed: values.resume,
    isKept: values.keep,
    keepsGoing: values['keep-going'],
    cuts: readWholeNumber('cuts', values.cuts) ?? 1,
    clientKinds: values.clients?.split(',').map(readClientKind) ?? [],
    chaos: {
      minutes: readWholeNumber('minutes', values.minutes) ?? (faults === undefined ? DEFAULT_MINUTES : Infinity),
      faults: faults ?? Infinity,
      seed: readWholeNumber('seed', values.seed) ?? randomInt(1_000_000),
      from: readWholeNumber('from', values.from) ?? 1,
      kinds: values.only?.split(',') ?? [],
    },
  };
}

function readClientKind(name: string): ClientKind {
  const kind = CLIENT_KINDS.find((one) => one === name);
  if (kind === undefined) throw new RangeError(`There is no client ${name}. Choose from ${CLIENT_KINDS.join(', ')}.`);
  return kind;
}

function readWholeNumber(flag: string, text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  if (!/^\d{1,9}$/.test(text)) throw new RangeError(`--${flag} needs a whole number, not "${text}".`);
  return Number(text);
}
