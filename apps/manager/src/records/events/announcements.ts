import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import type { NewEvent } from './event.js';
import { EventsService } from './events.service.js';

type Sender = (tx: EntityManager, message: string) => Promise<void>;

/** Records events that the recipients of alarms must hear of, although nothing has failed. */
@Injectable()
export class Announcements {
  private readonly senders: Sender[] = [];

  constructor(private readonly events: EventsService) {}

  addSender(sender: Sender): void {
    this.senders.push(sender);
  }

  /** Call this last in a transaction (see `EventsService.record`). */
  async announce(tx: EntityManager, event: NewEvent): Promise<void> {
    for (const send of this.senders) await send(tx, event.message);
    await this.events.record(tx, event);
  }
}
