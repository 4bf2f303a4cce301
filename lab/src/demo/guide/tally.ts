import type { Visit } from '../visits.js';

export interface TallyView {
  readonly answered: number;
  readonly failed: number;
  /** Between two answers since the last kill; one that still lasts counts, too. */
  readonly longestPauseMs: number;
}

export interface NodeTally {
  readonly answered: number;
  /** In its last answer; only a site has one. */
  readonly headline: string;
}

/** What the client has seen so far. */
export class Tally {
  readonly #nodes = new Map<string, NodeTally>();
  #failed = 0;
  #longestPauseMs = 0;
  #answeredAtMs: number | null = null;

  constructor(private readonly nowMs = (): number => performance.now()) {}

  add(visit: Visit): void {
    if (visit.answer === null) {
      this.#failed += 1;
      return;
    }
    this.#nodes.set(visit.answer, { answered: this.of(visit.answer).answered + 1, headline: visit.headline ?? '' });
    this.#longestPauseMs = this.view().longestPauseMs;
    this.#answeredAtMs = this.nowMs();
  }

  forgetPauses(): void {
    this.#longestPauseMs = 0;
  }

  of(nodeName: string): NodeTally {
    return this.#nodes.get(nodeName) ?? { answered: 0, headline: '' };
  }

  view(): TallyView {
    const pauseMs = this.#answeredAtMs === null ? 0 : Math.round(this.nowMs() - this.#answeredAtMs);
    const answered = [...this.#nodes.values()].reduce((sum, node) => sum + node.answered, 0);
    return { answered, failed: this.#failed, longestPauseMs: Math.max(this.#longestPauseMs, pauseMs) };
  }
}
