import { createHash } from 'node:crypto';

/** Random choices that depend only on a seed. */
export class Dice {
  private count = 0;

  constructor(private readonly seed: number) {}

  below(limit: number): number {
    this.count += 1;
    return createHash('sha256').update(`${this.seed} ${this.count}`).digest().readUInt32BE() % limit;
  }

  pick<T>(choices: readonly T[]): T {
    return choices[this.below(choices.length)] as T;
  }

  /** Returns the text in one of three cases, and otherwise nothing. */
  maybe(text: string): string {
    return this.pick([text, '', '']);
  }

  /** Calls `make` at least once. */
  several<T>(most: number, make: (index: number) => T): T[] {
    return Array.from({ length: 1 + this.below(most) }, (_, index) => make(index));
  }

  /** A new name in quotes, which often has characters that mean something in SQL. */
  name(): string {
    const odd = [' ', '``', "'", '"', '.', ';;', '-- ', '#', '/*', '\\', '?', '%', 'größe', '表', '$1', '@'];
    return `\`${this.pick(['a', 'M', 'z'])}${this.pick(['', this.pick(odd)])}${this.count}\``;
  }
}
