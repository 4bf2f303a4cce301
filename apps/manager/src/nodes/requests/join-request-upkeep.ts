import { Injectable } from '@nestjs/common';
import { BackgroundLoop } from '../../platform/common/background-loop.js';
import { JoinRequestRepository } from './join-request.repository.js';

const EVERY_MS = 60_000;

/** Cleans up expired join requests once a minute, so that no join key is stored longer than it is valid. */
@Injectable()
export class JoinRequestUpkeep extends BackgroundLoop {
  constructor(private readonly requests: JoinRequestRepository) {
    super(EVERY_MS);
  }

  protected work(): Promise<unknown> {
    return this.requests.updateEnded();
  }
}
