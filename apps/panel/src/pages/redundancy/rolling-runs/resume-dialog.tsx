import { useState, type ReactElement } from 'react';
import { answerOf, api } from '../../../api/client.js';
import { texts } from '../../../texts/index.js';
import { FormDialog } from '../../../ui/dialogs/form-dialog.js';
import { RunOptionFields, type RunOptions, Tick } from './run-options.js';

const t = texts.rolling;

interface ResumeDialogProps {
  /** The node at which the run has stopped. */
  readonly nodeName: string;
  readonly onDone: () => void;
  readonly onClose: () => void;
}

export function ResumeDialog({ nodeName, onDone, onClose }: ResumeDialogProps): ReactElement {
  const [skip, setSkip] = useState(false);
  const [acceptOutage, setAcceptOutage] = useState(false);
  const [options, setOptions] = useState<RunOptions>({});
  return (
    <FormDialog
      size="small"
      title={t.resumeTitle}
      about={t.resumeWhy(nodeName)}
      submit={t.resumeSubmit}
      send={() => answerOf(api.POST('/api/v1/rolling-run/resume', { body: { ...options, skip, acceptOutage } }))}
      onDone={onDone}
      onClose={onClose}
    >
      <Tick label={t.skip(nodeName)} isChecked={skip} onChange={setSkip} />
      <Tick label={t.acceptOutage} isChecked={acceptOutage} onChange={setAcceptOutage} />
      <RunOptionFields options={options} onChange={setOptions} />
    </FormDialog>
  );
}
