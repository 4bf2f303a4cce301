import { type Json, part, without } from '../kinds.js';
import { namedNode } from '../node-names.js';
import type { PresentState } from '../present-state.js';
import type { PresentObject } from '../present-object.js';
import { type ApplyKind, listed, namedKind } from './apply-kind.js';

const POLICY_FIELDS = ['scheduler', 'persistence', 'health', 'pool'];
/** The fields that say where a service listens. The API returns null for those that a service does not use. */
const IDENTIFYING_FIELDS = ['protocol', 'address', 'port', 'mark', 'addresses', 'ports'];

export const virtualService: ApplyKind = {
  ...namedKind(
    listed(
      'virtual-service',
      (session) => (query) => session.api.GET('/api/v1/virtual-services', { params: { query } }),
    ),
  ),
  // A new service overrides exactly the settings that its document gives.
  creationOf: (body) => ({ ...body, spec: without(part(body, 'spec'), 'overrides') }),
  // Setting a field that the service inherited from its policy creates an override, even if the value is the same.
  setsMore: (change, { spec }) => {
    const overrides = Array.isArray(spec['overrides']) ? (spec['overrides'] as unknown[]) : [];
    const named = Object.keys(part(change, 'spec'));
    return POLICY_FIELDS.some((field) => named.includes(field) && !overrides.includes(field));
  },
  documentOf: (_identity, service, present) => ({
    name: service.name,
    spec: serviceSpec(service, present),
    realServers: serversOf(service, present),
  }),
};

/** Exports the service's own settings, without those inherited from its policy. */
function serviceSpec({ spec }: PresentObject, present: PresentState): Json {
  const { directorIds, overrides, ...rest } = spec;
  const own = Array.isArray(overrides) ? (overrides as unknown[]) : [];
  const inherited = POLICY_FIELDS.filter((field) => !own.includes(field));
  const flags = own.includes('scheduler') ? [] : ['schedulerFlags'];
  // Kind and family follow from the ports and addresses, and `addresses` already includes `address`.
  const names =
    rest['kind'] === 'firewall-mark'
      ? []
      : ['family', 'kind', ...(Array.isArray(rest['addresses']) ? ['address'] : [])];
  const unused = IDENTIFYING_FIELDS.filter((field) => rest[field] === null);
  const directors = Array.isArray(directorIds) ? directorIds.map((id: unknown) => namedNode(id, present)) : null;
  return { ...without(rest, ...inherited, ...flags, ...names, ...unused), overrides: own, directorIds: directors };
}

const serversOf = ({ realServers }: PresentObject, present: PresentState): Json[] =>
  realServers.map(({ tags, spec: { nodeId, ...spec } }) => ({
    tags,
    spec: nodeId === null ? spec : { ...spec, nodeId: namedNode(nodeId, present) },
  }));
