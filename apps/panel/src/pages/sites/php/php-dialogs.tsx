import { Checkbox } from '@patternfly/react-core';
import { useQuery } from '@tanstack/react-query';
import { useState, type ReactElement, type ReactNode } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { kindOf } from '#libs/kinds';
import { answerOf, api } from '../../../api/client.js';
import { kindQuery } from '../../../api/kinds.js';
import { useMay } from '../../../api/session.js';
import { changedOf } from '../../../changes/differences.js';
import { useTwoEditors } from '../../../changes/two-editors.js';
import { texts } from '../../../texts/index.js';
import { Choice } from '../../../ui/dialogs/choices.js';
import { TextField } from '../../../ui/dialogs/field.js';
import { FormDialog, type Attempt } from '../../../ui/dialogs/form-dialog.js';
import { useSiteSettings } from '../use-site-settings.js';
import { useSiteChange } from './use-site-change.js';

const t = texts.sitePhp;
export const SETTING_NAMES = Object.keys(t.settings) as (keyof typeof t.settings)[];
export const LIMIT_NAMES = Object.keys(t.limits) as (keyof typeof t.limits)[];

interface DialogProps {
  readonly site: Schemas['SiteView'];
  readonly onClose: () => void;
}

interface SpecDialogProps extends DialogProps {
  readonly title: string;
  readonly spec: Schemas['SiteSpecPatch'];
  readonly isFit: boolean;
  readonly children: ReactNode;
}

export function SpecDialog({ site, spec, children, ...form }: SpecDialogProps): ReactElement {
  const showChange = useSiteChange();
  const { dialog, patchOf } = useTwoEditors(site, { spec });
  const save = (attempt: Attempt) => answerOf(api.PATCH('/api/v1/sites/{id}', { ...patchOf(attempt) }));
  return (
    <FormDialog
      {...dialog}
      {...form}
      submit={texts.sites.save}
      send={save}
      trial={save}
      onDone={(answer) => void showChange(answer)}
    >
      {children}
    </FormDialog>
  );
}

/** Keeps the text of some number fields. `changed` has the fields that the user has changed, with null for an empty one. */
function useNumbers<Name extends string>(names: readonly Name[], present: Partial<Record<Name, number | null>>) {
  const [first] = useState(() => Object.fromEntries(names.map((name) => [name, String(present[name] ?? '')])));
  const [typed, setTyped] = useState(first);
  const changed = Object.entries(changedOf(first, typed)).map(
    ([name, text]) => [name, text ? Number(text) : null] as const,
  );
  const fieldOf = (name: Name) => ({
    type: 'number' as const,
    value: typed[name] ?? '',
    onChange: (text: string) => setTyped({ ...typed, [name]: text }),
  });
  return { changed: Object.fromEntries(changed), fieldOf };
}

/** Changes the document root and the PHP settings of a site. */
export function PhpDialog({ site, onClose }: DialogProps): ReactElement {
  const [present] = useState(site.spec.phpSettings);
  const settings = useSiteSettings('php', site);
  const [version, setVersion] = useState(present.version ?? '');
  const [displayErrors, setDisplayErrors] = useState(present.displayErrors ?? false);
  const [hadOpenBasedir] = useState(present.openBasedir ?? site.status.php.unsandboxedOn.length > 0);
  const [openBasedir, setOpenBasedir] = useState(hadOpenBasedir);
  const { changed, fieldOf } = useNumbers(SETTING_NAMES, present);
  const phpSettings = {
    ...changed,
    ...(version === (present.version ?? '') ? {} : { version: version || null }),
    ...(displayErrors === (present.displayErrors ?? false) ? {} : { displayErrors }),
    ...(openBasedir === hadOpenBasedir ? {} : { openBasedir }),
  };
  const versions = [...new Set(['', ...site.status.php.versions, version])];
  const spec = { ...settings.spec, phpSettings };
  return (
    <SpecDialog site={site} title={t.changeTitle(site.title)} spec={spec} isFit onClose={onClose}>
      {settings.inputs}
      <Choice
        label={t.version}
        pointer="/spec/phpSettings/version"
        value={version}
        onChange={setVersion}
        options={versions.map((one): [string, string] => [one, one || t.newest])}
      />
      <p className="soft">{t.emptyIsDefault}</p>
      {SETTING_NAMES.map((name) => (
        <TextField key={name} label={t.settings[name]} pointer={`/spec/phpSettings/${name}`} {...fieldOf(name)} />
      ))}
      {settings.switches}
      <Checkbox
        id="site-php-errors"
        label={t.displayErrors}
        isChecked={displayErrors}
        onChange={(_event, checked) => setDisplayErrors(checked)}
      />
      <Checkbox
        id="site-php-basedir"
        label={t.openBasedir}
        description={t.openBasedirHelp}
        isChecked={openBasedir}
        onChange={(_event, checked) => setOpenBasedir(checked)}
      />
    </SpecDialog>
  );
}

/** Turns a site's Apache on or off. */
export function ApacheDialog({ site, onClose }: DialogProps): ReactElement {
  const [usesApache, setUsesApache] = useState(site.spec.usesApache);
  const { title, label, ifOn, ifOff } = texts.htaccess.apache;
  return (
    <SpecDialog site={site} title={title(site.title)} spec={{ usesApache }} isFit onClose={onClose}>
      <Checkbox
        id="site-apache"
        label={label}
        description={usesApache ? ifOn : ifOff}
        isChecked={usesApache}
        onChange={(_event, checked) => setUsesApache(checked)}
      />
    </SpecDialog>
  );
}

function usePlanOf({ spec }: Schemas['SiteView']): Schemas['PlanView'] | undefined {
  const enabled = useMay('accounts:read') && spec.account !== null;
  const accounts = useQuery({
    ...kindQuery<Schemas['AccountView']>(kindOf('account')),
    enabled,
    refetchInterval: false,
  });
  const plans = useQuery({ ...kindQuery<Schemas['PlanView']>(kindOf('plan')), enabled, refetchInterval: false });
  const account = accounts.data?.items.find(({ name }) => name === spec.account);
  return plans.data?.items.find(({ name }) => name === account?.spec.plan);
}

/** Changes what a site may use on each node. */
export function LimitsDialog({ site, onClose }: DialogProps): ReactElement {
  const { changed, fieldOf } = useNumbers(LIMIT_NAMES, site.spec.limits);
  const settings = useSiteSettings('limits', site);
  const plan = usePlanOf(site);
  const describeLimit = (name: (typeof LIMIT_NAMES)[number]): string => {
    const planned: unknown = plan && Reflect.get(plan.spec, name);
    return [t.limitHelp[name], typeof planned === 'number' && texts.rareSettings.site.planHas(planned)]
      .filter(Boolean)
      .join(' ');
  };
  const isFit = !Object.values(changed).includes(null);
  return (
    <SpecDialog
      site={site}
      title={t.limitsTitle(site.title)}
      spec={{ ...settings.spec, limits: changed }}
      isFit={isFit}
      onClose={onClose}
    >
      <p className="soft">
        {t.perNode} {plan && texts.rareSettings.site.followsPlan(plan.name)}
      </p>
      {LIMIT_NAMES.map((name) => (
        <TextField
          key={name}
          label={t.limits[name]}
          help={describeLimit(name) || undefined}
          pointer={`/spec/limits/${name}`}
          isRequired
          {...fieldOf(name)}
        />
      ))}
      {settings.inputs}
      {settings.switches}
    </SpecDialog>
  );
}
