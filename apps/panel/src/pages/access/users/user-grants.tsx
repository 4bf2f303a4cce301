import { Button, Checkbox, FormSelect, FormSelectOption, FormSelectOptionGroup } from '@patternfly/react-core';
import { TimesIcon } from '@patternfly/react-icons';
import { useQuery } from '@tanstack/react-query';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api, taggedAnswerOf } from '../../../api/client.js';
import { ifMatch } from '../../../api/outdated.js';
import { useOtherEditor } from '../../../changes/two-editors.js';
import { texts } from '../../../texts/index.js';
import { Field } from '../../../ui/dialogs/field.js';
import { FormDialog, type Attempt } from '../../../ui/dialogs/form-dialog.js';
import { Loaded } from '../../../ui/page.js';

type Grant = Schemas['Grant'];
type Resource = Schemas['GrantedResource'];
type GrantedScope = keyof typeof t.scopeNames;
const t = texts.users;

/** The scopes that can be granted for a single object of each kind. */
const GRANTABLE: Readonly<Record<Resource, readonly GrantedScope[]>> = {
  'virtual-service': ['services:write', 'services:drain'],
  node: ['nodes:write', 'services:drain'],
  site: ['sites:write'],
};
const keyOf = ({ resource, id }: Pick<Grant, 'resource' | 'id'>): string => `${resource}/${id}`;

interface Named {
  readonly id: string;
  readonly name: string;
}

/** Fetches the IDs and names of all objects that a grant can refer to. */
function useObjects(): Readonly<Record<Resource, readonly Named[]>> {
  const query = { limit: 500, sort: 'name:asc' } as const;
  const services = useQuery({
    queryKey: ['virtual-services', 'names'],
    queryFn: () => answerOf(api.GET('/api/v1/virtual-services', { params: { query } })),
  });
  const nodes = useQuery({
    queryKey: ['nodes', 'names'],
    queryFn: () => answerOf(api.GET('/api/v1/nodes', { params: { query } })),
  });
  const sites = useQuery({
    queryKey: ['sites', 'names'],
    queryFn: () => answerOf(api.GET('/api/v1/sites', { params: { query } })),
  });
  return {
    'virtual-service': services.data?.items ?? [],
    node: nodes.data?.items ?? [],
    site: (sites.data?.items ?? []).map(({ id, title }) => ({ id, name: title })),
  };
}

const nameIn = (objects: ReturnType<typeof useObjects>, { resource, id }: Grant): string =>
  objects[resource].find((one) => one.id === id)?.name ?? `${id} (${t.grantsGone})`;

interface EditorProps {
  readonly grants: readonly Grant[];
  readonly onChange: (grants: readonly Grant[]) => void;
}

function Editor({ grants, onChange }: EditorProps): ReactElement {
  const objects = useObjects();
  const taken = new Set(grants.map(keyOf));
  const nameOf = (grant: Grant): string => nameIn(objects, grant);
  const toggle = (grant: Grant, scope: GrantedScope): void => {
    const has = grant.scopes.includes(scope);
    const scopes = has ? grant.scopes.filter((one) => one !== scope) : [...grant.scopes, scope];
    onChange(grants.map((one) => (keyOf(one) === keyOf(grant) ? { ...one, scopes } : one)));
  };
  const add = (key: string): void => {
    const [resource, id] = key.split('/') as [Resource, string | undefined];
    const [first] = GRANTABLE[resource];
    if (id !== undefined && first !== undefined) onChange([...grants, { resource, id, scopes: [first] }]);
  };
  const options = (resource: Resource): ReactElement[] =>
    objects[resource]
      .filter(({ id }) => !taken.has(keyOf({ resource, id })))
      .map(({ id, name }) => <FormSelectOption key={id} value={keyOf({ resource, id })} label={name} />);
  return (
    <>
      {grants.length === 0 && <p className="soft">{t.grantsNone}</p>}
      <ul className="lines">
        {grants.map((grant) => (
          <li key={keyOf(grant)}>
            <strong className="grow">{nameOf(grant)}</strong>
            {GRANTABLE[grant.resource].map((scope) => (
              <Checkbox
                key={scope}
                id={`${keyOf(grant)}-${scope}`}
                label={t.scopeNames[scope]}
                isChecked={grant.scopes.includes(scope)}
                onChange={() => toggle(grant, scope)}
              />
            ))}
            <Button
              variant="plain"
              icon={<TimesIcon />}
              aria-label={t.grantsDrop(nameOf(grant))}
              onClick={() => onChange(grants.filter((one) => keyOf(one) !== keyOf(grant)))}
            />
          </li>
        ))}
      </ul>
      <Field label={t.grantsAdd} pointer="/items">
        {({ id, describedBy }) => (
          <FormSelect id={id} aria-describedby={describedBy} value="" onChange={(_event, key) => add(key)}>
            <FormSelectOption value="" label={t.grantsChoose} isPlaceholder />
            <FormSelectOptionGroup label={t.grantsServices}>{options('virtual-service')}</FormSelectOptionGroup>
            <FormSelectOptionGroup label={t.grantsNodes}>{options('node')}</FormSelectOptionGroup>
            <FormSelectOptionGroup label={t.grantsSites}>{options('site')}</FormSelectOptionGroup>
          </FormSelect>
        )}
      </Field>
    </>
  );
}

interface UserGrantsProps {
  readonly user: Schemas['UserView'];
  readonly onClose: () => void;
  readonly onSaved: () => void;
}

/** Edits a user's permissions for individual services, nodes and sites. */
export function UserGrants({ user, onClose, onSaved }: UserGrantsProps): ReactElement {
  const path = { id: user.id };
  const [draft, setDraft] = useState<readonly Grant[] | null>(null);
  const known = useQuery({
    queryKey: ['grants', user.id],
    queryFn: () => taggedAnswerOf(api.GET('/api/v1/users/{id}/grants', { params: { path } })),
    gcTime: 0,
  });
  const objects = useObjects();
  const items = known.data?.answer.items ?? [];
  const grants = draft ?? items;
  const revision = Number(known.data?.etag.replaceAll(/\D/g, '') ?? 0);
  const spec = Object.fromEntries(items.map((grant) => [`${grant.resource} ${nameIn(objects, grant)}`, grant.scopes]));
  const { dialog, seenIn } = useOtherEditor({ id: user.id, revision, spec }, draft !== null);
  const isFit = known.data !== undefined && grants.every(({ scopes }) => scopes.length > 0);
  const send = (attempt: Attempt) => {
    const params = { path, header: ifMatch(seenIn(attempt)) };
    return answerOf(api.PUT('/api/v1/users/{id}/grants', { params, body: { items: [...grants] } })).finally(() =>
      known.refetch(),
    );
  };
  return (
    <FormDialog
      {...dialog}
      insist={{ ...dialog.insist, text: texts.changes.mine }}
      title={t.grantsTitle(user.name)}
      about={t.grantsAbout}
      submit={t.save}
      isFit={isFit}
      send={send}
      onClose={onClose}
      onDone={onSaved}
    >
      <Loaded query={known}>{() => <Editor grants={grants} onChange={setDraft} />}</Loaded>
    </FormDialog>
  );
}
