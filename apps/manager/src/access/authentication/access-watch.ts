import { Injectable, Logger, type OnApplicationShutdown } from '@nestjs/common';
import { messageOf } from '#libs/errors';
import { Complaints } from '#libs/nest-kit';
import type { Actor, CredentialIds } from '../../platform/actor/actor.js';
import { Authenticator } from './authenticator.js';

const CHECK_MS = 10_000;

/** Something that goes on after the check that has admitted it, such as a stream or a running command. */
interface WatchedAccess {
  readonly credential: CredentialIds;
  readonly isOver: () => boolean;
  /** Gets the caller with the permissions that it has now. */
  readonly isEntitled: (actor: Actor) => boolean | Promise<boolean>;
  /** Is called again at each check, until `isOver` returns true. */
  readonly end: () => unknown;
}

/** Ends what a session or token has started, once that session or token is no longer entitled to it (ADR 0066). */
@Injectable()
export class AccessWatch implements OnApplicationShutdown {
  private readonly complaints = new Complaints(new Logger(AccessWatch.name));
  private isStopping = false;

  constructor(private readonly authenticator: Authenticator) {}

  /** Returns a function that stops watching. */
  watch(access: WatchedAccess): () => void {
    let isChecking = false;
    const timer = setInterval(() => {
      if (this.isStopping || access.isOver()) {
        clearInterval(timer);
      } else if (!isChecking) {
        isChecking = true;
        void this.check(access).finally(() => (isChecking = false));
      }
    }, CHECK_MS).unref();
    return () => clearInterval(timer);
  }

  onApplicationShutdown(): void {
    this.isStopping = true;
  }

  private async check({ credential, isEntitled, end }: WatchedAccess): Promise<void> {
    try {
      const actor = await this.authenticator.findCurrentActor(credential);
      if (actor === null || !(await isEntitled(actor))) await end();
    } catch (error) {
      this.complaints.warn(`Cannot check or end the access of an open request or command: ${messageOf(error)}`);
    }
  }
}
