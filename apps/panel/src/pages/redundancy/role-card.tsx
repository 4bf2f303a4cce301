import { Card, CardBody, CardFooter, CardTitle, DescriptionList } from '@patternfly/react-core';
import { Link } from '@tanstack/react-router';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { texts } from '../../texts/index.js';
import { exactly } from '../../texts/times.js';
import { ActionButton } from '../../ui/action-button.js';
import { Fact } from '../../ui/fact.js';
import { StateIcon } from '../../ui/state-label.js';
import { Ago } from '../../ui/time.js';
import { LockDialog, MoveDialog, ReleaseDialog, TieDialog } from './role-dialogs.js';
import { RoleState } from './role-state.js';

type Role = Schemas['WriterRoleView'];
const t = texts.writerRoles;

function notesOn({ reason, unprotectedReasons, candidates, move, fallback, dampedUntil }: Role): string[] {
  const notes = [
    reason,
    ...unprotectedReasons,
    ...candidates.flatMap((candidate) => candidate.reason ?? []),
    ...(move === null ? [] : [t.moving(move.name)]),
    ...(dampedUntil === null || fallback === 'manual' ? [] : [t.damped(exactly(dampedUntil))]),
  ];
  return [...new Set(notes)];
}

function RoleFacts({
  role: { holder, epoch, addresses, candidates, lastDrill, staysWith },
}: {
  role: Role;
}): ReactElement {
  return (
    <DescriptionList isCompact isHorizontal>
      <Fact term={t.holder}>
        {holder === null ? (
          t.nobody
        ) : (
          <>
            <Link to="/nodes/$nodeId" params={{ nodeId: holder.nodeId }}>
              {holder.name}
            </Link>{' '}
            <span className="soft">{t.epoch(epoch)}</span>
          </>
        )}
      </Fact>
      {staysWith !== undefined && <Fact term={t.staysWith}>{staysWith.name}</Fact>}
      <Fact term={t.addresses}>{addresses.join(', ')}</Fact>
      <Fact term={t.candidates}>
        <ul>
          {candidates.map(({ nodeId, name, rank, isReady }) => (
            <li key={nodeId}>
              <StateIcon state={isReady ? 'up' : 'down'} label={isReady ? t.ready : t.notReady} /> {name}{' '}
              <span className="soft">{t.ranks[rank]}</span>
            </li>
          ))}
        </ul>
      </Fact>
      {lastDrill !== null && (
        <Fact term={t.lastDrill}>
          <Ago at={lastDrill.at} /> <span className="soft">{lastDrill.failure ?? t.passed(lastDrill.gapMs)}</span>
        </Fact>
      )}
    </DescriptionList>
  );
}

/** Shows which node holds a writer role and why, with buttons to hand it over, run a drill, lock it or tie it. */
export function RoleCard({ role, all }: { role: Role; all: readonly Role[] }): ReactElement {
  const [asked, setAsked] = useState<keyof typeof t.actions | null>(null);
  const dialog = { role, onClose: () => setAsked(null) };
  const isAnchor = all.some(({ staysWith }) => staysWith?.roleId === role.id);
  // Ties cannot form a chain, and a role must be able to follow its anchor to every node.
  const anchors = all.filter(
    ({ groupId, staysWith, candidates }) =>
      !isAnchor &&
      groupId !== role.groupId &&
      staysWith === undefined &&
      candidates.every(({ nodeId }) => role.candidates.some((own) => own.nodeId === nodeId)),
  );
  const actions: (keyof typeof t.actions)[] = ['handover', 'drill', role.lock === null ? 'lock' : 'unlock'];
  if (role.staysWith !== undefined) actions.push('untie');
  else if (anchors.length > 0) actions.push('tie');
  return (
    <Card isCompact component="section" aria-label={role.name} className="wrap">
      <CardTitle component="h2">
        {role.name} <RoleState role={role} />
      </CardTitle>
      <CardBody>
        <ul className="soft above">
          {notesOn(role).map((note) => (
            <li key={note}>{note}</li>
          ))}
        </ul>
        <RoleFacts role={role} />
      </CardBody>
      <CardFooter className="page-actions">
        {actions.map((what, place) => (
          <ActionButton
            key={place}
            scope="cluster:write"
            variant="secondary"
            size="sm"
            aria-label={`${t.actions[what]} ${role.name}`}
            onClick={() => setAsked(what)}
          >
            {t.actions[what]}
          </ActionButton>
        ))}
      </CardFooter>
      {(asked === 'handover' || asked === 'drill') && <MoveDialog what={asked} {...dialog} />}
      {asked === 'lock' && <LockDialog {...dialog} />}
      {asked === 'tie' && <TieDialog anchors={anchors} {...dialog} />}
      {(asked === 'unlock' || asked === 'untie') && <ReleaseDialog what={asked} {...dialog} />}
    </Card>
  );
}
