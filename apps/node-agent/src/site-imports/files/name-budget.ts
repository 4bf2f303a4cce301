import { DomainError } from '#libs/errors';

const MAX_NAMES = 250_000;
const MAX_CHARACTERS = 32 * 2 ** 20;

/** Bounds the names that are kept from the listing of a source. A small archive can have any number of entries. */
export class NameBudget {
  private names = 0;
  private characters = 0;

  /** `subject` completes the error "The source has too many …", such as `settings files`. */
  constructor(private readonly subject: string) {}

  get isHalfSpent(): boolean {
    return this.names * 2 > MAX_NAMES || this.characters * 2 > MAX_CHARACTERS;
  }

  spend(name: string): void {
    this.names += 1;
    this.characters += name.length;
    if (this.names <= MAX_NAMES && this.characters <= MAX_CHARACTERS) return;
    throw new DomainError('invalid-input', `The source has too many ${this.subject}.`, {
      hint: 'Remove what the site does not need, such as caches, and import the rest.',
    });
  }
}
