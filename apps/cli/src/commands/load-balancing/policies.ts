import type { Command } from 'commander';
import { unwrap, type Schemas } from '#libs/api-client';
import { asControlledChange, controlledQuery, idempotent, reportChange, type ControlledOptions } from '../../change.js';
import { idOf, listAll, type ListOptions, type ListQuery } from '../../lookup.js';
import { forEachOf } from '../../each.js';
import { asList } from '../../options.js';
import type { Column } from '../../output/table.js';
import type { Session, SessionOf } from '../../session.js';
import type { Check } from './check-options.js';
import { asServiceSettings, serviceSettings, type ServiceOptions } from './service-options.js';

type Policy = Schemas['PolicyView'];

const COLUMNS: readonly Column<Policy>[] = [
  { heading: 'NAME', cell: ({ name }) => name },
  { heading: 'DEFAULT', cell: ({ status }) => status.isDefault },
  { heading: 'SCHEDULER', cell: ({ spec }) => spec.scheduler },
  {
    heading: 'PERSISTENCE',
    cell: ({ spec }) => (spec.persistence === null ? 'off' : `${spec.persistence.timeoutSeconds} s`),
  },
  { heading: 'SERVICES', cell: ({ status }) => status.virtualServices.map(({ name }) => name) },
  { heading: 'DESCRIPTION', cell: ({ spec }) => spec.description },
];

interface PolicyOptions extends ServiceOptions, ControlledOptions {
  readonly method?: Schemas['ForwardingMethod'];
  readonly description?: string;
}

/** Adds `policies list | show | add | update | remove | default`. */
export function addPolicies(program: Command, sessionOf: SessionOf): void {
  const noun = program
    .command('policies')
    .alias('policy')
    .description('manage load-balancing settings that services share');

  asList(noun.command('list'))
    .description('list the policies and the services that use them')
    .action(async (options: ListOptions, command: Command) => {
      const session = sessionOf(command);
      session.printer.list(await listAll(policyPages(session), options), COLUMNS);
    });

  noun
    .command('show <name>')
    .description('show a policy')
    .action(async (name: string, _options: unknown, command: Command) => {
      const session = sessionOf(command);
      session.printer.show((await policyOf(session, name)).body);
    });

  asControlledChange(asPolicy(noun.command('add <name>')))
    .description('create a policy')
    .action(async (name: string, options: PolicyOptions, command: Command) => {
      const session = sessionOf(command);
      const answer = await session.api.POST('/api/v1/policies', {
        params: { header: idempotent(), query: controlledQuery(options) },
        body: { name, spec: specOf(options) },
      });
      await reportChange(session, unwrap(answer).body, options);
    });

  asControlledChange(asPolicy(noun.command('update <name>')))
    .description('change a policy, which affects all services that use it')
    .action(async (name: string, options: PolicyOptions, command: Command) => {
      const session = sessionOf(command);
      const { body, etag } = await policyOf(session, name);
      const answer = await session.api.PATCH('/api/v1/policies/{id}', {
        params: { path: { id: body.id }, header: { 'If-Match': etag }, query: controlledQuery(options) },
        body: { spec: specOf(options, body.spec.health?.checks) },
      });
      await reportChange(session, unwrap(answer).body, options);
    });

  asControlledChange(noun.command('remove <name...>'))
    .description('delete policies that no service uses')
    .action(async (names: string[], options: ControlledOptions, command: Command) => {
      const session = sessionOf(command);
      await forEachOf(names, async (name) => {
        const { body, etag } = await policyOf(session, name);
        const answer = await session.api.DELETE('/api/v1/policies/{id}', {
          params: { path: { id: body.id }, header: { 'If-Match': etag }, query: controlledQuery(options) },
        });
        await reportChange(session, unwrap(answer).body, options);
      });
    });

  asControlledChange(noun.command('default <name>'))
    .description('set the policy for services that do not specify one')
    .action(async (name: string, options: ControlledOptions, command: Command) => {
      const session = sessionOf(command);
      const { etag } = unwrap(await session.api.GET('/api/v1/policies/default'));
      const answer = await session.api.PUT('/api/v1/policies/default', {
        params: { header: { 'If-Match': etag }, query: controlledQuery(options) },
        body: { policy: name },
      });
      await reportChange(session, unwrap(answer).body, options);
    });
}

const asPolicy = (command: Command): Command =>
  asServiceSettings(command)
    .option('--method <name>', 'forwarding method for new servers: direct-routing, masquerading or tunneling')
    .option('--description <text>', 'a one-line description');

function specOf(
  { method, description, ...options }: PolicyOptions,
  presentChecks?: readonly Check[],
): Schemas['PolicySpecPatch'] {
  const { scheduler, schedulerFlags, persistence, health, pool } = serviceSettings(options, presentChecks);
  return {
    ...(scheduler === undefined ? {} : { scheduler }),
    ...(schedulerFlags === undefined ? {} : { schedulerFlags }),
    ...(persistence === undefined ? {} : { persistence }),
    ...(health === undefined ? {} : { health }),
    ...(pool === undefined ? {} : { pool }),
    ...(method === undefined ? {} : { forwardingMethod: method }),
    ...(description === undefined ? {} : { description }),
  };
}

export const policyPages = (session: Session) => (query: ListQuery) =>
  session.api.GET('/api/v1/policies', { params: { query } });

async function policyOf(session: Session, name: string): Promise<{ body: Policy; etag: string }> {
  const id = await idOf('policy', name, policyPages(session));
  return unwrap(await session.api.GET('/api/v1/policies/{id}', { params: { path: { id } } }));
}
