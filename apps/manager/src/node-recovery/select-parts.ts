import { DomainError } from '#libs/errors';
import { namesIn } from '../platform/common/names-in.js';
import { type Part, titleOf } from './model/recovery.js';
import type { RecoverNode } from './recovery.dto.js';

export interface PlacedPart extends Part {
  /** Those of its nodes that are still members of the cluster, whether or not they respond. */
  readonly nodes: readonly { readonly id: string; readonly name: string }[];
  /** Whether an earlier recovery has not finished. */
  readonly isUnfinished: boolean;
}

export const isLost = ({ nodes }: PlacedPart): boolean => nodes.length === 0;

/** Selects what a request means. A part that another member may still have is never taken from that member. */
export function selectParts(all: readonly PlacedPart[], nodeId: string, request: RecoverNode): PlacedPart[] {
  const { stores, databaseServices, mail } = request;
  const isOwn = ({ nodes }: PlacedPart): boolean => nodes.some(({ id }) => id === nodeId);
  if (stores === undefined && databaseServices === undefined && mail !== true) {
    const wanted = all.filter(({ kind }) => mail !== false || kind !== 'mail-service');
    return wanted.filter((part) => isLost(part) || (isOwn(part) && part.isUnfinished));
  }
  const find = (kind: Part['kind'], name?: string): PlacedPart => {
    const part = all.find((one) => one.kind === kind && (name === undefined || one.name === name));
    if (part === undefined) {
      const what = kind.replace('-', ' ') + (name === undefined ? '' : ` ${name}`);
      throw new DomainError('not-found', `The cluster hosts no ${what}.`);
    }
    if (isLost(part) || isOwn(part)) return part;
    throw new DomainError('conflict', `The cluster still has a node of ${titleOf(part)}: ${namesIn(part.nodes)}.`, {
      hint: 'If a node is lost for good, remove it first with "directorate nodes remove --force".',
    });
  };
  return [
    ...new Set([
      ...(stores ?? []).map((name) => find('store', name)),
      ...(databaseServices ?? []).map((name) => find('database-service', name)),
      ...(mail === true ? [find('mail-service')] : []),
    ]),
  ];
}
