import type { Schemas } from '#libs/api-client/browser';
import type { Availability } from '../../../ui/availability.js';
import type { RESOURCE_PAGES, Resource } from '../resources.js';

export type MapNode = Pick<Schemas['NodeView'], 'id' | 'name' | 'spec'> & {
  readonly status: Pick<Schemas['NodeStatusView'], 'state' | 'reason' | 'fresh' | 'at' | 'membership'>;
};

/** A node's part in a lane. */
export interface Place {
  readonly state: 'active' | 'standby' | 'unready' | 'failed' | 'cut' | 'resting' | 'unknown' | 'connected';
  /** Replaces the usual word for the state. */
  readonly text?: string;
  readonly addresses?: readonly string[];
}

/** One row of the map: a network, or something that nodes run. */
export interface Lane {
  readonly id: string;
  readonly section: 'networks' | 'serving' | 'data' | 'control';
  readonly title: string;
  readonly page?: (typeof RESOURCE_PAGES)[Resource['kind']] | '/services' | '/redundancy/takeover';
  readonly availability?: Availability;
  readonly note?: string;
  /** Its nodes have nothing to do with each other, so no line joins them. */
  readonly isLoose?: boolean;
  /** By node id. */
  readonly places: ReadonlyMap<string, Place>;
}
