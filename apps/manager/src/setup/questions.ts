import { createInterface, type Interface } from 'node:readline';
import { canonicalAddress } from '#libs/domain';
import { DomainError } from '#libs/errors';
import { TOPOLOGIES, type Topology } from '../fleet/cluster/cluster.js';
import { type QuorumIpCandidate, quorumIpFaults } from '../fleet/cluster/quorum-ip.js';
import { isName } from '../platform/http/bodies/text.js';
import type { Answers } from './answers.js';

/** The terminal of the person who runs setup. An empty answer accepts the default. */
export interface Terminal {
  prompt(question: string, proposal: string | null): Promise<string>;
  print(text: string): void;
  /** Stops reading input and restores the terminal. */
  close(): void;
}

export interface ClusterWish {
  readonly name: string;
  readonly topology: Topology;
  readonly quorumIp: string;
}

interface Question {
  readonly title: string;
  readonly meaning: string;
  /** The flag that supplies the answer non-interactively. */
  readonly flag: string;
  readonly proposal: string | null;
  /** Returns what is wrong with an answer, or null if it is valid. */
  readonly judge: (answer: string) => string | null;
}

/**
 * Decides each cluster setting from the first available source: flags or file, the current value, a prompt, the
 * default. Throws for an invalid value that did not come from a prompt.
 */
export async function decideCluster(
  said: Answers,
  present: Partial<ClusterWish>,
  candidates: readonly QuorumIpCandidate[],
  terminal: Terminal | null,
): Promise<ClusterWish> {
  const decide = (question: Question, own: string | undefined, known: string | undefined): Promise<string> =>
    // The current value was validated when it was set.
    own === undefined && known !== undefined ? Promise.resolve(known) : settle(question, own, terminal);

  const name = await decide(
    {
      title: 'Name of the cluster',
      flag: '--name',
      proposal: 'main',
      meaning: 'The name appears in the panel and in messages. You can change it later.',
      judge: (answer) =>
        isName(answer)
          ? null
          : 'must be 1 to 63 letters, digits, dots, hyphens or underscores, and begin and end with a letter or digit',
    },
    said.name,
    present.name,
  );
  const topology = await decide(
    {
      title: 'Topology',
      flag: '--topology',
      proposal: 'one-nic',
      meaning: [
        'one-nic: each server has one network, for visitors and for the cluster itself.',
        'two-nic: each server has a second, private network, on which nodes reach the manager.',
      ].join('\n'),
      judge: (answer) => (topologyOf(answer) === undefined ? `must be ${TOPOLOGIES.join(' or ')}` : null),
    },
    said.topology,
    present.topology,
  );
  const kind = topologyOf(topology) ?? 'one-nic';
  const fitting = candidates.filter(({ address }) => quorumIpFaults(address, kind, candidates).length === 0);
  const quorumIp = await decide(
    {
      title: 'Quorum IP',
      flag: '--quorum-ip',
      // If setup cannot prompt and several addresses fit, there is no default, because picking one would be a guess.
      // The admin must then give the flag.
      proposal: (terminal === null && fitting.length > 1 ? undefined : fitting[0]?.address) ?? null,
      meaning: [
        'The permanent address of this host at which the nodes reach the manager. Available addresses:',
        ...fitting.map(({ address, device }) => `  ${address} (${device ?? 'from the settings'})`),
      ].join('\n'),
      judge: (answer) => quorumIpFaultOf(answer, kind, candidates),
    },
    said.quorumIp,
    present.quorumIp,
  );
  return { name, topology: kind, quorumIp: canonicalAddress(quorumIp) };
}

const topologyOf = (text: string): Topology | undefined => TOPOLOGIES.find((one) => one === text);

function quorumIpFaultOf(text: string, topology: Topology, candidates: readonly QuorumIpCandidate[]): string | null {
  const [fault] = quorumIpFaults(canonicalAddress(text), topology, candidates);
  return fault === undefined ? null : [fault.message, fault.hint].filter((part) => part !== undefined).join(' ');
}

async function settle(question: Question, said: string | undefined, terminal: Terminal | null): Promise<string> {
  const { title, meaning, flag, proposal, judge } = question;
  const given = said ?? (terminal === null ? proposal : null);
  if (given !== null) {
    const fault = judge(given);
    if (fault === null) return given;
    throw new DomainError('invalid-input', `${title}: ${given} ${fault}.`, {
      hint: `Choose another value with ${flag}.`,
    });
  }
  if (terminal === null) {
    throw new DomainError('invalid-input', `${title} was not specified, and there are several to choose from.`, {
      hint: `${meaning}\nSpecify it with ${flag}.`,
    });
  }
  terminal.print(`\n${title}\n${meaning.replaceAll(/^/gm, '  ')}`);
  for (;;) {
    const answer = (await terminal.prompt(`  ${title}`, proposal)).trim() || (proposal ?? '');
    const fault = judge(answer);
    if (fault === null) return answer;
    terminal.print(`  ${answer === '' ? 'The answer' : answer} ${fault}.`);
  }
}

/** Returns null if input or output is not a terminal. */
export function openTerminal(input: NodeJS.ReadStream, output: NodeJS.WriteStream): Terminal | null {
  if (!input.isTTY || !output.isTTY) return null;
  // All questions share one reader, so that several lines pasted at once answer consecutive questions.
  let reader: Interface | null = null;
  let lines: AsyncIterator<string> | null = null;
  return {
    print: (text) => output.write(`${text}\n`),
    prompt: async (question, proposal) => {
      reader ??= createInterface({ input, output });
      lines ??= reader[Symbol.asyncIterator]();
      reader.setPrompt(`${question}${proposal === null ? '' : ` [${proposal}]`}: `);
      reader.prompt();
      const next = await lines.next();
      if (next.done !== true) return next.value;
      // The end of input (Ctrl-D), or Ctrl-C.
      throw new DomainError('invalid-input', '\nThe command was cancelled; nothing was changed.');
    },
    close: () => reader?.close(),
  };
}
