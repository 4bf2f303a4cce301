import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';

/** A node that mounts a store, whether or not it serves sites. */
export interface StoreUser {
  readonly nodeId: string;
  readonly store: string;
}

type UserReader = (tx: EntityManager) => Promise<StoreUser[]>;

/** Lets the modules that hosting may not import have stores mounted on their nodes. */
@Injectable()
export class StoreUsers {
  private readonly readers: UserReader[] = [];

  register(reader: UserReader): void {
    this.readers.push(reader);
  }

  async read(tx: EntityManager): Promise<StoreUser[]> {
    const users: StoreUser[] = [];
    for (const reader of this.readers) users.push(...(await reader(tx)));
    return users;
  }
}
