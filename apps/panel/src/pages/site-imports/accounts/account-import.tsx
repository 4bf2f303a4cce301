import { Title } from '@patternfly/react-core';
import { useParams } from '@tanstack/react-router';
import type { ReactElement } from 'react';
import { type AccountImport, useAccountImport } from '../../../api/account-imports.js';
import { texts } from '../../../texts/index.js';
import { ObjectPage } from '../../../ui/object-page.js';
import { StepIcon } from '../../../ui/operations/operation-state.js';
import { Remarks } from '../../../ui/remarks.js';
import { FinalTasks } from './final-tasks.js';
import { ImportActions } from './import-actions.js';
import { ImportPlan } from './import-plan.js';
import { ImportState } from './import-state.js';
import { inPanelWords } from '../../../ui/advice.js';

const t = texts.accountImports;

function Progress({ present }: { present: AccountImport }): ReactElement {
  const { failure, steps, tasks, notes } = present;
  const icons = {
    pending: 'pending',
    running: 'running',
    done: 'succeeded',
    stopped: failure === null ? 'pending' : 'failed',
  } as const;
  return (
    <>
      {failure !== null && (
        <Remarks
          variant="danger"
          title={t.states.failed}
          lines={[failure.message, inPanelWords(failure) || []].flat()}
        />
      )}
      {tasks.length > 0 && <FinalTasks present={present} />}
      <Remarks variant="info" title={t.notes} lines={[...new Set(notes)]} />
      <section aria-label={t.steps}>
        <Title headingLevel="h2">{t.steps}</Title>
        <ol className="consequences">
          {steps.map(({ title, state, detail }) => (
            <li key={title}>
              <StepIcon state={icons[state]} /> {title}. <span className="soft">{detail}</span>
            </li>
          ))}
        </ol>
      </section>
    </>
  );
}

/** The page of one import: its plan, then its progress, and at last what is left to do. */
export function AccountImportPage(): ReactElement {
  const { importId = '' } = useParams({ strict: false });
  return (
    <ObjectPage
      query={useAccountImport(importId)}
      kind="accountImport"
      parent={{ to: '/account-imports', text: t.title }}
      nameOf={({ name }) => name}
      actions={({ state }) => (
        <span role="status">
          <ImportState state={state} />
        </span>
      )}
    >
      {(present) => (
        <div className="stack">
          <ImportActions present={present} />
          {present.state === 'planned' && present.plan !== null ? (
            <ImportPlan present={present} plan={present.plan} />
          ) : (
            <Progress present={present} />
          )}
        </div>
      )}
    </ObjectPage>
  );
}
