import type { Voter } from '#libs/contracts';
import { chooseVoters } from '../../../apps/manager/src/redundancy/arbiter/choose-voters.js';
import {
  type Member,
  peerOf,
  planMembership,
} from '../../../apps/node-agent/src/redundancy/arbiter/membership-plan.js';

const asVoter = (name: string): Voter => ({ machineId: name, name, addresses: [name] });
const asMember = (name: string, isLearner: boolean): Member => ({
  ...peerOf(asVoter(name)),
  ID: name,
  clientURLs: [],
  isLearner,
});

/**
 * Runs the manager's choice of voters and the agents' membership steps against a model of etcd's member list. After
 * every step, it checks that the change has not cost the majority. Nodes whose name starts with `w` are witnesses.
 */
export class VoterChanges {
  readonly nodes = new Set(['a', 'b', 'c']);
  readonly down = new Set<string>();
  chosen = [...this.nodes];
  members = this.chosen.map((name) => asMember(name, false));
  private readonly withData = new Set(this.nodes);

  constructor(private readonly choose = chooseVoters) {}

  /** How many more voters may fail. Negative if there is no majority. */
  countSpare(): number {
    const full = this.members.filter(({ isLearner }) => !isLearner);
    return full.filter(({ name }) => this.isVoting(name)).length - Math.floor(full.length / 2) - 1;
  }

  runRounds(count: number): void {
    for (let round = 0; round < count; round++) {
      const eligible = [...this.nodes].map((machineId) => ({
        machineId,
        isWitness: machineId.startsWith('w'),
        isCandidate: true,
        isHeard: !this.down.has(machineId),
        isVoting: this.chosen.includes(machineId) && this.isVoting(machineId),
        supportsFive: true,
      }));
      this.chosen = this.choose(this.chosen, eligible).map(({ machineId }) => machineId);
      // In the worst case, former voters stop before any other node has acted.
      for (const name of this.withData) if (!this.chosen.includes(name)) this.withData.delete(name);
      this.checkMajority();
      for (const name of this.chosen) if (!this.down.has(name)) this.advance(name);
    }
  }

  private advance(name: string): void {
    const { members } = this;
    const section = { voters: this.chosen.map(asVoter), founders: [] };
    const step = planMembership(asVoter(name), section, { hasData: this.withData.has(name), members });
    // etcd takes one learner at a time, and none while a member is down.
    if (step.kind === 'add' && members.every((one) => this.isVoting(one.name))) members.push(asMember(name, true));
    if (step.kind === 'join') this.withData.add(name);
    if (step.kind === 'forget') this.withData.delete(name);
    if (step.kind === 'promote')
      this.members = members.map((one) => (one === step.member ? asMember(name, false) : one));
    if (step.kind === 'remove' || step.kind === 'dismiss') this.members = members.filter((one) => one !== step.member);
    this.checkMajority();
  }

  private checkMajority(): void {
    if (this.countSpare() < 0) throw new Error('a change of the voters has cost the majority');
  }

  private isVoting(name: string): boolean {
    return (
      this.withData.has(name) && !this.down.has(name) && this.members.some((one) => one.name === name && !one.isLearner)
    );
  }
}
