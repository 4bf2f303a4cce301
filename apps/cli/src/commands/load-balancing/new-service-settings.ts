import { unwrap, type Schemas } from '#libs/api-client';
import { listAll } from '../../lookup.js';
import type { Session } from '../../session.js';
import type { Check } from './check-options.js';
import { policyPages } from './policies.js';
import { type ServiceOptions, serviceSettings } from './service-options.js';

type Options = ServiceOptions & { readonly template?: string };

/** Works like `serviceSettings`. An option such as `--fall` changes the checks of the template or the policy. */
export async function newServiceSettings(
  session: Session,
  options: Options,
): Promise<Schemas['VirtualServiceSpecPatch']> {
  const settings = serviceSettings(options);
  if (settings.health === undefined || options.check !== undefined || options.checkSpec !== undefined) return settings;
  return serviceSettings(options, await readInheritedChecks(session, options));
}

async function readInheritedChecks(session: Session, { template, policy }: Options): Promise<readonly Check[]> {
  if (template !== undefined) {
    const { items } = unwrap(await session.api.GET('/api/v1/service-templates')).body;
    const health = items.find(({ name }) => name === template)?.spec['health'] as { checks: Check[] } | undefined;
    if (health !== undefined) return health.checks;
  }
  const { items } = await listAll(policyPages(session), {});
  const isDefault = policy === undefined || policy === 'default';
  const inherited = items.find(({ id, name, status }) => (isDefault ? status.isDefault : [id, name].includes(policy)));
  return inherited?.spec.health?.checks ?? [];
}
