import { LOAD_PATH, nodeLoad, type NodeLoad } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import { type AgentTarget, askAgent } from '../../identity/ask-agent.js';
import type { Membership } from '../../identity/identity.js';

export type LoadAnswer =
  | { readonly ok: true; readonly load: NodeLoad }
  | { readonly ok: false; readonly reason: string };

/** Requests the load of another node. */
export class LoadClient {
  constructor(
    private readonly member: () => Membership | null,
    private readonly timeoutMs = 1500,
  ) {}

  /** Never throws, because a node that does not respond is an expected case. */
  async fetchLoad(target: AgentTarget): Promise<LoadAnswer> {
    const member = this.member();
    if (member === null) return { ok: false, reason: 'this host is not a member of a cluster' };
    try {
      const parsed = nodeLoad.safeParse(JSON.parse(await askAgent(member, target, LOAD_PATH, this.timeoutMs)));
      if (parsed.success) return { ok: true, load: parsed.data };
      const [issue] = parsed.error.issues;
      return { ok: false, reason: `the response is invalid at /${issue?.path.map(String).join('/') ?? ''}` };
    } catch (error) {
      return { ok: false, reason: messageOf(error) };
    }
  }
}
