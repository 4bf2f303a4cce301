import { ApiProperty } from '@nestjs/swagger';

/** A route or a keyword. The one with the lowest order that matches a message is used. */
interface Rule<Spec> {
  readonly id: string;
  readonly name: string;
  readonly spec: Spec & { readonly order: number };
}

interface Hiding<Spec> {
  /** Whether `front` matches every message that `behind` is meant for. */
  readonly hides: (front: Spec, behind: Spec) => boolean;
  readonly describe: (front: Rule<Spec>, behind: Rule<Spec>) => string;
}

export class SmsRuleStatusView {
  /** Set if another entry comes first and matches all the messages of this one. */
  @ApiProperty({ type: String, nullable: true })
  warning!: string | null;
}

/** An empty list matches everything. */
export const includesAll = <T>(
  wide: readonly T[],
  narrow: readonly T[],
  includes = (one: T, other: T): boolean => one === other,
): boolean =>
  wide.length === 0 || (narrow.length > 0 && narrow.every((other) => wide.some((one) => includes(one, other))));

/** Finds the rules that get no messages, because another one is in front of them. */
export class HiddenRules<Spec> {
  constructor(private readonly hiding: Hiding<Spec>) {}

  describeStatus(rule: Rule<Spec>, all: readonly Rule<Spec>[]): SmsRuleStatusView {
    const [front] = all.filter((one) => this.hides(one, rule)).sort((one, other) => one.spec.order - other.spec.order);
    return { warning: front === undefined ? null : this.hiding.describe(front, rule) };
  }

  /** Returns the warning for a rule that has been saved, or else for the first rule that it hides. */
  describeChange(rule: Rule<Spec>, all: readonly Rule<Spec>[]): string | null {
    const behind = all.find((one) => this.hides(rule, one));
    return this.describeStatus(rule, all).warning ?? (behind === undefined ? null : this.hiding.describe(rule, behind));
  }

  private hides(front: Rule<Spec>, behind: Rule<Spec>): boolean {
    const distance = behind.spec.order - front.spec.order;
    const isInFront = front.id !== behind.id && (distance > 0 || (distance === 0 && front.id < behind.id));
    return isInFront && this.hiding.hides(front.spec, behind.spec);
  }
}
