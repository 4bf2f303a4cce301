import { Alert, Button, Checkbox, DescriptionList, FormSelect, FormSelectOption } from '@patternfly/react-core';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useState, type ReactElement } from 'react';
import { isAccountBackup, type Schemas } from '#libs/api-client/browser';
import { kindOf } from '#libs/kinds';
import { answerOf, api } from '../../api/client.js';
import { kindQuery } from '../../api/kinds.js';
import { texts } from '../../texts/index.js';
import { Field } from '../../ui/dialogs/field.js';
import { FormDialog } from '../../ui/dialogs/form-dialog.js';
import { Fact } from '../../ui/fact.js';
import { ImportUpload } from '../../ui/files/import-upload.js';
import { needsEncoding, type ZipEncoding, ZipEncodingChoice } from '../../ui/files/zip-encoding-choice.js';
import { Loaded } from '../../ui/page.js';
import { space } from '../../ui/space.js';
import { useToasts } from '../../ui/toasts/toasts.js';

const t = texts.siteImports;
/** The maximum number of excluded paths listed by name. The rest are only counted. */
const MAX_NAMED = 8;

/** Examines an import source on the node that holds the site's files. It runs once per selection and is not polled. */
const useExamination = (id: string, body: Schemas['ExamineImport'], isWanted = true) =>
  useQuery({
    queryKey: ['site-import', id, body],
    queryFn: () => answerOf(api.POST('/api/v1/sites/{id}/import/examine', { params: { path: { id } }, body })),
    enabled: isWanted,
    staleTime: Infinity,
    gcTime: 0,
    retry: false,
    meta: { isStill: true },
  });

/** Returns the nodes that serve the databases and the mail. Each reads its part of a backup from its own disk. */
function useDataNodes(): (string | null)[] {
  const databases = useQuery(kindQuery<Schemas['DatabaseServiceView']>(kindOf('database-service'))).data?.items ?? [];
  const mail = useQuery(kindQuery<Schemas['MailServiceView']>(kindOf('mail-service'))).data?.items ?? [];
  return [...databases.map(({ status }) => status.writer), ...mail.map(({ status }) => status.holder)];
}

/** Shows which files would be imported and which would be left out. */
function Plan({ plan, roomBytes }: { plan: Schemas['ImportPlanView']; roomBytes: number | null }): ReactElement {
  const { from, files, bytes, leftOut } = plan;
  return (
    <>
      {roomBytes !== null && bytes > roomBytes && (
        <Alert isInline variant="danger" title={t.tooLarge(space(roomBytes))} />
      )}
      <DescriptionList isCompact isHorizontal isFluid>
        <Fact term={t.from}>{from === '' ? t.all : from}</Fact>
        <Fact term={t.taken}>{t.takenIs(files, space(bytes))}</Fact>
        <Fact term={t.leftOut}>
          {leftOut.length === 0 && t.leftOutNone}
          <ul>
            {leftOut.slice(0, MAX_NAMED).map((one) => (
              <li key={one.path}>
                <code>{one.path}</code> <span className="soft">{t.one(one.files, space(one.bytes))}</span>
              </li>
            ))}
            {leftOut.length > MAX_NAMED && <li className="soft">{t.others(leftOut.length - MAX_NAMED)}</li>}
          </ul>
        </Fact>
      </DescriptionList>
      <p className="soft">{t.kept}</p>
    </>
  );
}

/**
 * Imports a site's files from another hosting panel: the user picks a source, reviews the plan and starts the import.
 */
export function ImportDialog({ site, onClose }: { site: Schemas['SiteView']; onClose: () => void }): ReactElement {
  const { id, title } = site;
  const [source, setSource] = useState('');
  const [from, setFrom] = useState('');
  const [encoding, setEncoding] = useState<ZipEncoding>('');
  const [part, setPart] = useState<'files' | 'cpanel' | 'mail'>('files');
  const ready = useExamination(id, {});
  const body = { source, ...(from === '' ? {} : { from }), ...(encoding === '' ? {} : { encoding }) };
  const examined = useExamination(id, body, source !== '' && part === 'files');
  const dataNodes = useDataNodes();
  const queries = useQueryClient();
  const { trackOperation } = useToasts();
  const plan = part === 'files' ? (examined.data?.plan ?? null) : null;
  const freeBytes = examined.data?.roomBytes ?? null;
  const isFitting = plan === null || (plan.from !== null && (freeBytes === null || plan.bytes <= freeBytes));
  const lacksEncoding = part === 'files' && needsEncoding(examined.error);
  const choose = (name: string): void => {
    setSource(name);
    setFrom('');
    setEncoding('');
  };
  const send = () => {
    const ofBackup = { params: { path: { id } }, body: { source } };
    if (part === 'cpanel') return answerOf(api.POST('/api/v1/sites/{id}/import/cpanel', ofBackup));
    if (part === 'mail') return answerOf(api.POST('/api/v1/sites/{id}/import/mail', ofBackup));
    return answerOf(api.POST('/api/v1/sites/{id}/import', { params: { path: { id } }, body }));
  };
  return (
    <FormDialog
      title={t.title(title)}
      about={t.about}
      submit={t.submit}
      isFit={source !== '' && isFitting && !lacksEncoding}
      send={send}
      onDone={({ operation }) => {
        trackOperation(operation);
        void queries.invalidateQueries({ queryKey: ['sites'] });
      }}
      onClose={onClose}
      extra={
        <Button variant="secondary" isLoading={ready.isFetching} onClick={() => void ready.refetch()}>
          {t.again}
        </Button>
      }
    >
      <Checkbox
        id="import-account"
        label={t.account}
        description={t.accountHelp}
        isChecked={part === 'cpanel'}
        onChange={(_, isOn) => setPart(isOn ? 'cpanel' : 'files')}
      />
      <Checkbox
        id="import-mail"
        label={t.mail}
        description={t.mailHelp}
        isChecked={part === 'mail'}
        onChange={(_, isOn) => setPart(isOn ? 'mail' : 'files')}
      />
      <Loaded query={ready}>
        {({ folder, node, sources }) => (
          <Field label={t.source} help={t.where(folder, node)} pointer="/source" isRequired>
            {({ id: control, describedBy }) => (
              <FormSelect
                id={control}
                aria-describedby={describedBy}
                value={source}
                onChange={(_event, next) => choose(next)}
              >
                <FormSelectOption value="" label={sources.length === 0 ? t.none : t.choose} isPlaceholder />
                {sources
                  .filter((one) => part === 'files' || isAccountBackup(one) || one.name === source)
                  .map(({ name, bytes }) => (
                    <FormSelectOption
                      key={name}
                      value={name}
                      label={t.option(name, bytes === null ? null : space(bytes))}
                    />
                  ))}
              </FormSelect>
            )}
          </Field>
        )}
      </Loaded>
      <ImportUpload
        pointer="/source"
        nodeNames={ready.data === undefined ? [] : [ready.data.node, ...(part === 'files' ? [] : dataNodes)]}
        onChange={(name) => {
          choose(name);
          if (name !== '') void ready.refetch();
        }}
      />
      {(lacksEncoding || (part === 'files' && encoding !== '')) && (
        <ZipEncodingChoice value={encoding} onChange={setEncoding} />
      )}
      {plan !== null && plan.choices.length > 1 && (
        <Field label={t.pages} help={t.pagesHelp} pointer="/from" isRequired>
          {({ id: control, describedBy }) => (
            <FormSelect
              id={control}
              aria-describedby={describedBy}
              value={from}
              onChange={(_event, next) => setFrom(next)}
            >
              <FormSelectOption value="" label={t.choose} isPlaceholder />
              {plan.choices.map((path) => (
                <FormSelectOption key={path} value={path} label={path} />
              ))}
            </FormSelect>
          )}
        </Field>
      )}
      {source !== '' && part === 'files' && (
        <Loaded query={examined}>
          {(known) =>
            known.plan !== null && known.plan.from !== null && <Plan plan={known.plan} roomBytes={freeBytes} />
          }
        </Loaded>
      )}
    </FormDialog>
  );
}
