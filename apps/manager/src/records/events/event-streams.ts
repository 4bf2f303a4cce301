import { Readable } from 'node:stream';
import { Injectable } from '@nestjs/common';
import { actions, advise, DomainError } from '#libs/errors';
import type { FastifyReply } from 'fastify';

export const MOST_STREAMS = 256;
const BUSY_SECONDS = 10;
const CHECK_MS = 10_000;
/** A client that reads nothing for this long is disconnected. It can resume from its last event. */
const STALLED_MS = 60_000;

/** Limits the number of open event streams and disconnects clients that have stopped reading. */
@Injectable()
export class EventStreams {
  private open = 0;

  /** Sends a text stream as the response. `make` receives a signal that aborts when the client disconnects. */
  send(reply: FastifyReply, make: (gone: AbortSignal) => AsyncIterable<string>): void {
    if (this.open >= MOST_STREAMS) {
      throw new DomainError('too-many-requests', `The limit of ${MOST_STREAMS} open event streams has been reached.`, {
        ...advise`Close another stream, or poll the events ${actions.call('events.list', { fields: { since: '<id>' } })}.`,
        retryAfterSeconds: BUSY_SECONDS,
      });
    }
    this.open += 1;
    const gone = new AbortController();
    const { raw } = reply;
    let stalledMs = 0;
    const watch = setInterval(() => {
      stalledMs = raw.writableNeedDrain ? stalledMs + CHECK_MS : 0;
      if (stalledMs >= STALLED_MS) raw.destroy();
    }, CHECK_MS).unref();
    raw.once('close', () => {
      this.open -= 1;
      clearInterval(watch);
      gone.abort();
    });
    void reply
      .header('content-type', 'text/event-stream; charset=utf-8')
      .header('cache-control', 'no-store')
      .header('x-accel-buffering', 'no')
      .send(Readable.from(make(gone.signal)));
  }
}
