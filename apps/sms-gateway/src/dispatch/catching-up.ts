/**
 * Lets a link get out of its queue while messages keep coming. Some are always being stored as queued when it runs empty; if new ones had to
 * wait behind these, too, each message would take the longer way through the journal for as long as the traffic lasts.
 */
export class CatchingUp {
  /** The queue was empty at the last look, and no message has lacked room since: new ones may go at once. */
  isLevel = false;
  private stragglers = 0;

  /** A message was stored as queued. */
  queued(): void {
    this.stragglers += 1;
  }

  /** How many to claim. One more than is known of shows whether others wait; the rest of the room is left to new messages. */
  claim(room: number): number {
    const most = this.isLevel ? Math.min(room, this.stragglers + 1) : room;
    if (most > 0) this.stragglers = 0;
    return most;
  }

  /** True: more may wait. */
  claimed(asked: number, got: number): boolean {
    this.isLevel = got < asked;
    return !this.isLevel || this.stragglers > 0;
  }
}
