const SMS_CHARACTERS = 300;
const SUBJECT_CHARACTERS = 200;

export interface Line {
  readonly type: 'alarm-raised' | 'alarm-cleared';
  readonly at: Date;
  readonly message: string;
  /** The text for the subject, if it differs from the message. */
  readonly headline?: string;
  /** What the admin can do about the alarm. */
  readonly hint?: string | undefined;
  /** True for an alarm that has already cleared when it is first reported. */
  readonly isPast?: boolean;
}

export interface Wording {
  readonly subject: string;
  readonly mail: string;
  /** Null if no SMS should be sent, which is the case when alarms were only cleared. */
  readonly sms: string | null;
}

/** Builds one message for all alarms that were raised or cleared at the same time. `link` leads to the alarms page. */
export function wordingOf(cluster: string, events: readonly Line[], link?: string): Wording {
  const raised = events.filter(({ type }) => type === 'alarm-raised');
  const active = raised.filter(({ isPast }) => isPast !== true);
  const cleared = events.filter(({ type }) => type === 'alarm-cleared');
  // "Resolved" would puzzle a reader who has not heard of the alarm yet.
  const [first, ...others] = [active, raised, cleared].find(({ length }) => length > 0) ?? [];
  const more = others.length > 0 ? ` (and ${others.length} more)` : '';
  const paragraphs = events.map(({ at, message, hint = '' }) => {
    const line = `${at.toISOString().slice(0, 19).replace('T', ' ')} UTC  ${message}`;
    return hint === '' ? line : `${line}\nWhat to do: ${hint}`;
  });
  if (link !== undefined)
    paragraphs.push(`Alarms and their runbooks:\n${link}\nOn the command line: directorate alarms list`);
  const short = raised.map(({ message }) => message).join(' | ');
  return {
    subject: cut(`${cluster}: ${first?.headline ?? first?.message ?? ''}`, SUBJECT_CHARACTERS - more.length) + more,
    mail: `${paragraphs.join('\n\n')}\n`,
    sms: raised.length === 0 ? null : cut(`${cluster}: ${short}`, SMS_CHARACTERS),
  };
}

const cut = (text: string, most: number): string => (text.length <= most ? text : `${text.slice(0, most - 3)}...`);
