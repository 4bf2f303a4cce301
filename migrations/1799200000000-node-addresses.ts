import type { MigrationInterface, QueryRunner } from 'typeorm';

/**
 * Lets services use a node's own address. `node_id` has no foreign key, because the address must not turn into a virtual
 * IP when its node is removed.
 *
 * An address has one row, so a node address replaces the reservation of the quorum IP for as long as it exists. Triggers
 * do that, because an undo writes the rows directly.
 */
export class NodeAddresses1799200000000 implements MigrationInterface {
  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`
      ALTER TABLE address ADD node_id char(26);
      UPDATE configuration_object SET body = body || '{"node_id": null}' WHERE type = 'address';
      CREATE FUNCTION replace_quorum_reservation() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
        DELETE FROM address WHERE purpose = 'quorum-ip' AND address = NEW.address;
        RETURN NEW;
      END $$;
      CREATE TRIGGER replace_quorum_reservation BEFORE INSERT OR UPDATE OF address ON address
        FOR EACH ROW WHEN (NEW.node_id IS NOT NULL) EXECUTE FUNCTION replace_quorum_reservation();
      CREATE FUNCTION restore_quorum_reservation() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
        INSERT INTO address (id, revision, address, family, prefix_length, purpose, description)
          SELECT id, 1, OLD.address, OLD.family, OLD.prefix_length, 'quorum-ip', 'Reserved for the cluster’s own traffic.'
          FROM cluster WHERE quorum_ip = OLD.address ON CONFLICT DO NOTHING;
        RETURN NULL;
      END $$;
      CREATE TRIGGER restore_quorum_reservation AFTER DELETE OR UPDATE OF address ON address
        FOR EACH ROW WHEN (OLD.node_id IS NOT NULL) EXECUTE FUNCTION restore_quorum_reservation()`);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query(`
      DELETE FROM address WHERE node_id IS NOT NULL;
      DROP FUNCTION replace_quorum_reservation, restore_quorum_reservation CASCADE;
      UPDATE configuration_object SET body = body - 'node_id' WHERE type = 'address';
      ALTER TABLE address DROP node_id`);
  }
}
