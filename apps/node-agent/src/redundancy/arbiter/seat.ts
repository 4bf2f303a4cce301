import { z } from 'zod';
import type { ArbiterSection, Voter } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import { confirmedTerm, EtcdLeaseStore, type VoterPaths } from '#libs/etcd';
import type { Log } from '../../shared/log.js';
import type { EtcdServer } from './etcd-server.js';
import { type Member, peerOf, planSeat } from './seat-plan.js';

const urls = z.array(z.string()).default([]);
const memberList = z.object({
  members: z.array(
    z.object({
      ID: z.string(),
      name: z.string().default(''),
      peerURLs: urls,
      clientURLs: urls,
      isLearner: z.boolean().default(false),
    }),
  ),
});

/** One key for each choice of voters that was acted on. */
const GENERATIONS = 'generations/';
const JOINING = 'it joins the other voters';

/** As a majority has them now; a list alone is only what one voter believes. */
export const readMembers = (paths: VoterPaths): Promise<readonly Member[]> =>
  paths.ask(async (post) => {
    await confirmedTerm(post);
    return memberList.parse(await post('cluster/member/list', {})).members;
  });

/** Brings this machine among the voters and keeps it there. Each voter does so for itself: no manager is needed. */
export class Seat {
  constructor(
    private readonly self: Voter,
    private readonly section: ArbiterSection,
    private readonly paths: VoterPaths,
    private readonly server: EtcdServer,
    private readonly log: Log,
  ) {}

  /** Does one step; answers why it does not vote yet, null: it does. Rejects when etcd cannot be run. */
  async advance(members: readonly Member[] | null): Promise<string | null> {
    const { self, section, server } = this;
    const step = planSeat(self, section, { members, hasData: await server.hasData() });
    const { peerURLs } = peerOf(self);
    switch (step.kind) {
      case 'stay':
        await server.run(self);
        return null;
      case 'wait':
        return 'it has no data, and waits for the other voters to take it in';
      case 'found':
      case 'join':
        await server.run(self, step.peers, step.kind === 'found' ? 'new' : 'existing');
        return JOINING;
      case 'forget':
        await server.forget();
        return JOINING;
      case 'remove':
        await server.forget();
        return this.change('remove', { ID: step.member.ID });
      case 'add':
        await server.forget();
        return this.change('add', { peerURLs, isLearner: true });
      case 'dismiss':
        await server.run(self);
        await this.change('remove', { ID: step.member.ID });
        return null;
      case 'promote':
        await server.run(self);
        return this.change('promote', { ID: step.member.ID });
      case 'update':
        await server.run(self);
        return this.change('update', { ID: step.member.ID, peerURLs });
    }
  }

  /** etcd refuses what would cost the majority, and for some seconds after each change; the next look tries again. */
  private async change(call: string, body: object): Promise<string> {
    try {
      if (await this.isOutdated()) return 'other voters were chosen meanwhile; it waits to hear from the manager';
      await this.paths.tell(`cluster/member/${call}`, body);
      this.log.info('voters changed', { call, ...body });
      return JOINING;
    } catch (error) {
      return `${JOINING}: ${messageOf(error)}`;
    }
  }

  /** A voter that was replaced while it was away returns with its old document, and must not put its successor out. */
  private async isOutdated(): Promise<boolean> {
    const store = new EtcdLeaseStore(() => this.paths);
    const { generation } = this.section;
    const newest = Math.max(0, ...(await store.read(GENERATIONS)).map(({ value }) => Number(value)));
    if (newest < generation)
      await store.commit([], [{ key: `${GENERATIONS}${generation}`, value: String(generation) }]);
    return newest > generation;
  }
}
