import { Column, Entity } from 'typeorm';
import { SpecEntity } from '../../changes/kinds/spec.entity.js';

/** An object that a site owns. All such kinds share this table, so a new one needs no migration. */
@Entity('site_object')
export class SiteObjectEntity extends SpecEntity {
  /** The type of the object's kind. */
  @Column('text')
  kind!: string;

  @Column('char', { length: 26 })
  siteId!: string;

  /**
   * What nodes need to know about the object besides its configuration, such as a request to run a job. It is not part
   * of revisions, so an undo never repeats an action. It is empty after an undo has brought back a deleted object.
   */
  @Column('jsonb')
  runtime!: object;
}
