import type { MigrationInterface, QueryRunner } from 'typeorm';

const ISSUER = `ADD issuer_id char(26) REFERENCES app_user (id) ON DELETE CASCADE,
  ADD issuer_token_id char(26) REFERENCES api_token (id) ON DELETE CASCADE`;

/** Ties tokens, sessions and running commands to the access from which they derive. */
export class EndingAccess1800020000000 implements MigrationInterface {
  readonly name = 'EndingAccess1800020000000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query('ALTER TABLE api_token ADD parent_id char(26) REFERENCES api_token (id) ON DELETE CASCADE');
    await runner.query('CREATE INDEX api_token_parent ON api_token (parent_id)');
    await runner.query(`ALTER TABLE api_token ADD is_issued_on_host boolean NOT NULL DEFAULT false,
      ADD issuer_id char(26) REFERENCES app_user (id) ON DELETE CASCADE`);
    // `directorate-manager token` names its token after the user, and tags that user.
    await runner.query(`UPDATE api_token SET is_issued_on_host = true FROM app_user
      WHERE app_user.id = user_id AND app_user.name = api_token.name AND 'automation' = ANY (app_user.tags)`);
    for (const table of ['session', 'sign_in_link']) await runner.query(`ALTER TABLE ${table} ${ISSUER}`);
    await runner.query(`ALTER TABLE app_user ADD may_rotate_tokens boolean NOT NULL DEFAULT false,
      ADD confirmed_until timestamptz, ADD source_handle text`);
    // Programs that already create tokens with a token keep working as they did.
    await runner.query(`UPDATE app_user SET may_rotate_tokens = true WHERE origin = 'own' AND id IN (
      SELECT actor ->> 'userId' FROM audit_entry
      WHERE action = 'token.create' AND result = 'succeeded' AND actor ->> 'tokenId' IS NOT NULL)`);
    // The provider can be asked about a user only after that user's next login.
    await runner.query(`UPDATE app_user SET confirmed_until = now() + interval '14 days' WHERE origin <> 'own'`);
    await runner.query(`CREATE TABLE site_run (
      id char(26) PRIMARY KEY,
      run jsonb NOT NULL,
      forget_at timestamptz NOT NULL)`);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('DROP TABLE site_run');
    await runner.query('ALTER TABLE app_user DROP may_rotate_tokens, DROP confirmed_until, DROP source_handle');
    for (const table of ['session', 'sign_in_link'])
      await runner.query(`ALTER TABLE ${table} DROP issuer_id, DROP issuer_token_id`);
    await runner.query('ALTER TABLE api_token DROP parent_id, DROP is_issued_on_host, DROP issuer_id');
  }
}
