import { Button, Checkbox } from '@patternfly/react-core';
import { useQuery } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import { storesQuery } from '../../api/hosting.js';
import { nodesQuery } from '../../api/machines.js';
import { CHECK_KINDS } from '../../load-balancing/checks/checks.js';
import { ChecksForm, COMBINE_INPUT } from '../../load-balancing/checks/health-form.js';
import { texts } from '../../texts/index.js';
import { Choice, Ticks } from '../../ui/dialogs/choices.js';
import { TextField } from '../../ui/dialogs/field.js';
import { ValueFields } from '../../ui/dialogs/value-fields.js';
import { CatalogueTicks } from './catalogue-ticks.js';
import { type GroupDraft, type IdentityDraft, type IdentityTextField, NEW_IDENTITY } from './group-draft.js';

const t = texts.redundancyGroups;
const FALLBACKS = (['manual', 'automatic'] as const).map((one) => [one, t.fallbacks[one]] as const);
// A ping would only reach the node itself, and programs and files belong to directors.
const IDENTITY_CHECK_KINDS = CHECK_KINDS.filter((kind) => !['icmp', 'program', 'file'].includes(kind));

interface FieldsProps {
  readonly draft: GroupDraft;
  readonly change: (part: Partial<GroupDraft>) => void;
}

interface IdentityProps extends FieldsProps {
  readonly identity: IdentityDraft;
  readonly place: number;
}

/** Lists the cluster's nodes, plus any selected nodes that have left it, so that the user can see and replace them. */
function useNodeOptions(chosen: readonly string[]): (readonly [id: string, name: string])[] {
  const nodes = useQuery(nodesQuery).data?.items;
  if (nodes === undefined) return [];
  const lost = chosen.filter((id) => id !== '' && nodes.every((node) => node.id !== id));
  return [...nodes.map(({ id, name }) => [id, name] as const), ...lost.map((id) => [id, t.lostNode] as const)];
}

function IdentityFields({ draft: { identities }, change, identity, place }: IdentityProps): ReactElement {
  const nodes = useNodeOptions([identity.nodeId]);
  const stores = (useQuery(storesQuery).data?.items ?? []).map(({ name }) => [name, name] as const);
  const set = (part: Partial<IdentityDraft>): void =>
    change({ identities: identities.map((one, at) => (at === place ? { ...one, ...part } : one)) });
  const health = `/spec/identities/${place}/health`;
  const field = (name: IdentityTextField) => ({
    value: identity[name],
    pointer: `/spec/identities/${place}/${name}`,
    onChange: (value: string) => set({ [name]: value }),
  });
  return (
    <fieldset className="framed">
      <legend>{t.identityAt(place + 1)}</legend>
      <div className="fields">
        <TextField label={t.identityName} isRequired {...field('name')} />
        <Choice label={t.regular} options={[['', t.choose], ...nodes]} {...field('nodeId')} />
        <TextField label={t.addresses} help={t.addressesHelp} isRequired {...field('addresses')} />
        <TextField label={t.services} help={t.servicesHelp} {...field('services')} />
        <TextField label={t.directories} help={t.directoriesHelp} {...field('directories')} />
        {identity.directories !== '' && (
          <TextField
            label={t.syncMinutes}
            help={t.syncMinutesHelp}
            type="number"
            min={1}
            max={1440}
            {...field('syncMinutes')}
          />
        )}
        {stores.length > 0 && (
          <Choice label={t.store} help={t.storeHelp} options={[['', t.noStore], ...stores]} {...field('store')} />
        )}
        {identities.length > 1 && (
          <TextField label={t.priority} help={t.priorityHelp} type="number" min={0} max={1000} {...field('priority')} />
        )}
      </div>
      <div className="stack below">
        <CatalogueTicks nodeId={identity.nodeId} value={identity.services} onChange={(services) => set({ services })} />
        <ChecksForm
          checks={identity.health.checks}
          subject={{
            pointer: health,
            kinds: IDENTITY_CHECK_KINDS,
            none: t.noCheck,
            help: t.checkHelp,
            refusedOptions: ['path', 'sourceAddress'],
          }}
          onChange={(checks) => set({ health: { ...identity.health, checks } })}
        />
        {identity.health.checks.length > 1 && (
          <ValueFields
            inputs={COMBINE_INPUT}
            pointer={health}
            value={identity.health}
            onChange={(next) => set({ health: next })}
          />
        )}
        {identity.health.checks.length > 0 && (
          <TextField
            label={t.warmUp}
            help={t.warmUpHelp}
            type="number"
            min={0}
            max={600}
            pointer={`${health}/warmUpMs`}
            value={identity.warmUpSeconds}
            onChange={(warmUpSeconds) => set({ warmUpSeconds })}
          />
        )}
      </div>
      {identities.length > 1 && (
        <Button
          variant="link"
          isInline
          isDanger
          className="below"
          onClick={() => change({ identities: identities.filter((_one, at) => at !== place) })}
        >
          {t.removeIdentity(place + 1)}
        </Button>
      )}
    </fieldset>
  );
}

/** The fields for a group's protected identities and its standby nodes. */
export function MemberFields({ draft, change }: FieldsProps): ReactElement {
  const { identities, standbyIds } = draft;
  const free = useNodeOptions(standbyIds).filter(
    ([id]) => standbyIds.includes(id) || identities.every(({ nodeId }) => nodeId !== id),
  );
  return (
    <>
      {identities.map((identity, place) => (
        <IdentityFields key={place} draft={draft} change={change} identity={identity} place={place} />
      ))}
      <div>
        <Button variant="secondary" size="sm" onClick={() => change({ identities: [...identities, NEW_IDENTITY] })}>
          {t.addIdentity}
        </Button>
      </div>
      <Ticks
        label={t.standbys}
        help={t.standbysHelp}
        pointer="/spec/standbyIds"
        isOrdered
        options={free}
        chosen={standbyIds}
        onChange={(chosen) => change({ standbyIds: chosen })}
      />
    </>
  );
}

/**
 * The fields for the failover and failback rules. Rules for a shared standby are hidden if there is only one identity.
 */
export function RuleFields({ draft, change }: FieldsProps): ReactElement {
  const isShared = draft.identities.length > 1;
  const seconds = (name: 'stableSeconds' | 'minimumHoldSeconds') =>
    ({
      type: 'number',
      min: 0,
      value: draft[name],
      pointer: `/spec/${name}`,
      onChange: (value: string) => change({ [name]: value }),
    }) as const;
  return (
    <>
      <Checkbox
        id="group-preloaded"
        label={t.preloaded}
        description={t.preloadedHelp}
        isChecked={draft.isPreloaded}
        onChange={(_event, isPreloaded) => change({ isPreloaded })}
      />
      {isShared && (
        <Checkbox
          id="group-spreads"
          label={t.spreads}
          description={t.spreadsHelp}
          isChecked={draft.spreadsOverSurvivors}
          onChange={(_event, spreadsOverSurvivors) => change({ spreadsOverSurvivors })}
        />
      )}
      <div className="fields">
        <Choice
          label={t.fallback}
          value={draft.fallback}
          options={FALLBACKS}
          onChange={(fallback) => change({ fallback })}
        />
        {draft.fallback === 'automatic' && (
          <TextField label={t.stable} help={t.stableHelp} {...seconds('stableSeconds')} />
        )}
        {isShared && <TextField label={t.hold} help={t.holdHelp} {...seconds('minimumHoldSeconds')} />}
      </div>
    </>
  );
}
