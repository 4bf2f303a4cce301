import { Alert, ClipboardCopy, ExpandableSection, FormGroup } from '@patternfly/react-core';
import { useMutation } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import { answerOf, api } from '../../api/client.js';
import { texts } from '../../texts/index.js';
import { ActionButton } from '../../ui/action-button.js';
import { ProblemCard } from '../../ui/problem-card.js';
import { QrCode } from '../../ui/qr-code.js';
import { span, useNow } from '../../ui/time.js';

const t = texts.asking;

const ToRun = ({ label, command }: { label: string; command: string }): ReactElement => (
  <FormGroup label={label}>
    <ClipboardCopy
      isReadOnly
      isCode
      isExpanded
      variant="expansion"
      hoverTip={t.copy}
      clickTip={t.copied}
      textAriaLabel={label}
      toggleAriaLabel={label}
    >
      {command}
    </ClipboardCopy>
  </FormGroup>
);

interface ShownProps {
  readonly command: string;
  /** The command for a host that has no agent yet. Null if the manager has no packages to install one from. */
  readonly installCommand: string | null;
  readonly expiresAt: string;
}

function Shown({ command, installCommand, expiresAt }: ShownProps): ReactElement {
  const left = new Date(expiresAt).getTime() - useNow(1_000);
  if (left <= 0) return <Alert isInline variant="warning" title={t.over} />;
  return (
    <>
      {installCommand !== null && <ToRun label={t.install} command={installCommand} />}
      <ToRun label={installCommand === null ? t.command : t.commandOfAgent} command={command} />
      <ExpandableSection toggleText={t.picture} isIndented>
        <QrCode text={command} label={t.pictureLabel} />
        <p className="soft">{t.pictureWhy}</p>
      </ExpandableSection>
      <p className="soft">
        {t.once(span(left))} {t.pinned}
      </p>
      <p role="status">{t.waiting}</p>
    </>
  );
}

/** The alternative to pasting a key: creates a join command to run on the new host. */
export function JoinCommand(): ReactElement {
  const { data, error, isPending, mutate } = useMutation({
    mutationFn: () => answerOf(api.POST('/api/v1/join-tokens', { body: {} })),
  });
  const made = data?.command ?? null;
  return (
    <>
      <p className="soft">{t.commandWhy}</p>
      {error !== null && <ProblemCard error={error} />}
      {data !== undefined && made !== null && (
        <Shown command={made} installCommand={data.installCommand} expiresAt={data.expiresAt} />
      )}
      <div>
        <ActionButton
          scope="nodes:write"
          variant={made === null ? 'primary' : 'secondary'}
          isLoading={isPending}
          onClick={() => mutate()}
        >
          {made === null ? t.make : t.makeAnother}
        </ActionButton>
      </div>
    </>
  );
}
