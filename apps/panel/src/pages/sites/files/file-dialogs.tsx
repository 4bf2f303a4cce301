import { Checkbox } from '@patternfly/react-core';
import { type ReactElement, useState } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../../api/client.js';
import { siteFileUrl, uploadFile } from '../../../api/files.js';
import { texts } from '../../../texts/index.js';
import { TextField } from '../../../ui/dialogs/field.js';
import { FormDialog } from '../../../ui/dialogs/form-dialog.js';
import { needsEncoding, type ZipEncoding, ZipEncodingChoice } from '../../../ui/files/zip-encoding-choice.js';
import { type FileAction, type FileEntry, joinPath } from './directory.js';
import { FileEditor } from './file-editor.js';
import { UnpackWarnings } from './unpack-warnings.js';

export interface AskedAction {
  readonly action: FileAction | 'newFile' | 'newDirectory';
  readonly entries: readonly FileEntry[];
}

interface FileDialogProps extends AskedAction {
  readonly siteId: string;
  readonly directory: string;
  readonly onClose: () => void;
}

/** An action that needs one name or path from the user. */
interface Question {
  readonly label: string;
  readonly help?: string;
  readonly initial: string;
  readonly send: (answer: string) => Promise<unknown>;
}

type QuestionAction = Exclude<AskedAction['action'], 'edit' | 'mode' | 'remove' | 'unpack'>;

const t = texts.files;

function describeSelection({ siteId, directory, entries }: FileDialogProps) {
  const names = entries.map(({ name }) => name);
  return { names, paths: names.map((name) => joinPath(directory, name)), params: { path: { id: siteId } } };
}

function listQuestions(props: FileDialogProps): Record<QuestionAction, Question> {
  const { siteId, directory } = props;
  const { names, paths, params } = describeSelection(props);
  const [name = ''] = names;
  const here = (entry: string): string => joinPath(directory, entry);
  const move = (to: string) => answerOf(api.POST('/api/v1/sites/{id}/files/move', { params, body: { paths, to } }));
  const copy = (to: string) => answerOf(api.POST('/api/v1/sites/{id}/files/copy', { params, body: { paths, to } }));
  const target = { label: t.target, help: t.targetHelp, initial: directory || '/' };
  // The copy keeps its extension. As "config.php.copy", the web server would send a script's passwords to visitors.
  const copyPath = { label: t.copyPath, initial: here(name.replace(/(?<=.)(\.[^.]*)?$/, '-copy$1')) };
  return {
    newFile: { label: t.name, initial: '', send: (to) => uploadFile(siteFileUrl(siteId, here(to)), new Blob(), {}) },
    newDirectory: {
      label: t.name,
      initial: '',
      send: (to) => answerOf(api.POST('/api/v1/sites/{id}/files/make-directory', { params, body: { path: here(to) } })),
    },
    rename: { label: t.name, initial: name, send: (to) => move(here(to)) },
    move: { ...target, send: (to) => move(`${to}/`) },
    copy: { ...(names.length > 1 ? target : copyPath), send: copy },
    pack: {
      label: t.archive,
      help: t.archiveHelp,
      initial: `${names.length > 1 ? 'files' : name}.zip`,
      send: (to) => answerOf(api.POST('/api/v1/sites/{id}/files/pack', { params, body: { paths, to: here(to) } })),
    },
  };
}

function QuestionDialog(props: FileDialogProps & { readonly action: QuestionAction }): ReactElement {
  const { action, onClose } = props;
  const { initial, send, ...field } = listQuestions(props)[action];
  const [answer, setAnswer] = useState(initial);
  const isNew = action === 'newFile' || action === 'newDirectory';
  const fault = action === 'rename' && answer.includes('/') ? t.noSlash : null;
  return (
    <FormDialog
      size="small"
      title={isNew ? t[action] : t.actionTitle(t.actions[action], describeSelection(props).names)}
      submit={isNew ? t.create : t.actions[action]}
      isFit={answer.trim() !== '' && fault === null}
      send={() => send(answer === initial ? answer : answer.trim())}
      onClose={onClose}
    >
      <TextField {...field} value={answer} onChange={setAnswer} fault={fault} isRequired autoFocus />
    </FormDialog>
  );
}

function UnpackDialog(props: FileDialogProps): ReactElement {
  const { names, paths, params } = describeSelection(props);
  const initial = props.directory || '/';
  const [target, setTarget] = useState(initial);
  const [encoding, setEncoding] = useState<ZipEncoding | null>(null);
  const [warnings, setWarnings] = useState<readonly string[]>([]);
  const title = t.actionTitle(t.actions.unpack, names);
  const send = async (replacesFiles: boolean): Promise<Schemas['UnpackWarningsView'] | undefined> => {
    const to = target === initial ? target : target.trim();
    const body = { path: paths[0] ?? '', to, replacesFiles, ...(encoding ? { encoding } : {}) };
    return answerOf(api.POST('/api/v1/sites/{id}/files/unpack', { params, body })).catch((error: unknown) => {
      if (needsEncoding(error)) setEncoding(encoding ?? '');
      throw error;
    });
  };
  if (warnings.length > 0) return <UnpackWarnings title={title} warnings={warnings} onClose={props.onClose} />;
  return (
    <FormDialog
      size="small"
      title={title}
      submit={t.actions.unpack}
      isFit={target.trim() !== '' && encoding !== ''}
      send={({ over }) => send(over !== null)}
      insist={{ codes: ['name-taken'], text: t.replaceExisting }}
      staysOpen
      onDone={(answer) => (answer === undefined ? props.onClose() : setWarnings(answer.warnings))}
      onClose={props.onClose}
    >
      <TextField label={t.target} help={t.targetHelp} value={target} onChange={setTarget} isRequired autoFocus />
      {encoding !== null && <ZipEncodingChoice value={encoding} onChange={setEncoding} />}
    </FormDialog>
  );
}

function ModeDialog(props: FileDialogProps): ReactElement {
  const { entries, onClose } = props;
  const { names, paths, params } = describeSelection(props);
  const [mode, setMode] = useState(entries[0]?.mode ?? '');
  const [isRecursive, setRecursive] = useState(false);
  const bits = parseInt(mode, 8) & 0o777;
  const setBits = (next: number): void => setMode(next.toString(8).padStart(3, '0'));
  const body = { paths, mode, isRecursive };
  return (
    <FormDialog
      size="small"
      title={t.modeTitle(names)}
      submit={t.save}
      isFit={/^0?[0-7]{3}$/.test(mode)}
      send={() => answerOf(api.POST('/api/v1/sites/{id}/files/set-mode', { params, body }))}
      onClose={onClose}
    >
      <TextField label={t.mode} help={t.modeHelp} value={mode} onChange={setMode} isRequired autoFocus />
      {t.modeOf.map((who, row) => (
        <fieldset key={who} className="file-rights">
          <legend>{who}</legend>
          {t.rights.map((right, column) => {
            const bit = 0o400 >> (3 * row + column);
            return (
              <Checkbox
                key={bit}
                id={`mode-${bit}`}
                label={right}
                isChecked={(bits & bit) !== 0}
                onChange={() => setBits(bits ^ bit)}
              />
            );
          })}
        </fieldset>
      ))}
      {entries.some(({ kind }) => kind === 'directory') && (
        <Checkbox
          id="mode-recursive"
          label={t.recursive}
          description={t.recursiveHelp}
          isChecked={isRecursive}
          onChange={(_, isOn) => setRecursive(isOn)}
        />
      )}
    </FormDialog>
  );
}

/** The dialog of an action on entries of one directory. */
export function FileDialog(props: FileDialogProps): ReactElement {
  const { action, siteId, onClose } = props;
  const { names, paths, params } = describeSelection(props);
  if (action === 'edit') return <FileEditor siteId={siteId} path={paths[0] ?? ''} onClose={onClose} />;
  if (action === 'mode') return <ModeDialog {...props} />;
  if (action === 'unpack') return <UnpackDialog {...props} />;
  if (action !== 'remove') return <QuestionDialog {...props} action={action} />;
  return (
    <FormDialog
      size="small"
      isDanger
      title={`${t.actionTitle(t.actions.remove, names)}?`}
      about={t.removeWhy}
      submit={t.actions.remove}
      send={() => answerOf(api.POST('/api/v1/sites/{id}/files/remove', { params, body: { paths } }))}
      onClose={onClose}
    >
      <p className="wrap">{names.join(', ')}</p>
    </FormDialog>
  );
}
