import { phpSettings } from '#libs/contracts';
import { readDomain, toHostName } from '#libs/sites';
import { listAll, type ListQuery } from '../../lookup.js';
import { isJson, type Json, part, without } from '../kinds.js';
import { toPresent } from '../present-object.js';
import { type ApplyKind, fixedNameKind, readable, withNulls } from './apply-kind.js';

/** A site that is suspended only with its account counts as active, or a document would suspend it for good. */
const readSites: ApplyKind['read'] = async (session) => {
  const page = (query: ListQuery) => session.api.GET('/api/v1/sites', { params: { query } });
  const sites = await readable(session, 'site', async () => (await listAll(page, {})).items);
  return new Map(
    sites.map((view) => {
      const spec = view.status.isSuspendedWithAccount ? { ...view.spec, state: 'active' } : view.spec;
      return [view.name, toPresent({ ...view, spec })];
    }),
  );
};

/** Web sites. Certificate keys are never exported. A document without a key keeps the current key. */
export const site: ApplyKind = {
  ...fixedNameKind(readSites),
  changeOf: (body) => {
    const spec = part(body, 'spec');
    const { domains } = spec;
    // Normalise domains as the API does. Invalid input passes through, so that the API reports it.
    const read = Array.isArray(domains) ? { domains: domains.map(asWritten) } : {};
    return {
      ...without(body, 'name'),
      ...(body['spec'] === undefined ? {} : { spec: { ...spec, ...read, ...withStoredHost(spec) } }),
    };
  },
  documentOf: (_identity, { name, spec: seen }) => {
    const { certificate, ...spec } = seen;
    const shown = {
      phpSettings: withNulls(Object.keys(phpSettings.shape), part(spec, 'phpSettings')),
      certificate: isJson(certificate) ? without(certificate, 'key') : null,
    };
    return { name, spec: { ...spec, ...shown } };
  },
};

function withStoredHost(spec: Json): Json {
  const settings = part(spec, 'requestSettings');
  const host = settings['canonicalHost'];
  return typeof host === 'string' ? { requestSettings: { ...settings, canonicalHost: toHostName(host) } } : {};
}

function asWritten(text: unknown): unknown {
  const read = typeof text === 'string' ? readDomain(text) : { refusal: '' };
  return 'domain' in read ? read.domain : text;
}
