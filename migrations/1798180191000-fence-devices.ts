import type { MigrationInterface, QueryRunner } from 'typeorm';

/** By node; their passwords are sealed. */
export class FenceDevices1798180191000 implements MigrationInterface {
  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`ALTER TABLE redundancy_settings ADD fence_devices jsonb NOT NULL DEFAULT '{}'`);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('ALTER TABLE redundancy_settings DROP fence_devices');
    // An earlier release would take objects that it does not know for deleted ones.
    await runner.query(`DELETE FROM configuration_object WHERE type = 'redundancy'`);
    await runner.query(`DELETE FROM configuration_change WHERE subject_type = 'redundancy'`);
  }
}
