import { Alert, Button, TextArea } from '@patternfly/react-core';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useRef, useState, type ReactElement, type ReactNode } from 'react';
import { answerOf, api } from '../../../api/client.js';
import { ifMatch } from '../../../api/outdated.js';
import { texts } from '../../../texts/index.js';
import { day } from '../../../texts/times.js';
import { Field } from '../../../ui/dialogs/field.js';
import { FormDialog } from '../../../ui/dialogs/form-dialog.js';
import { decodeFile, readPickedFile } from '../../../ui/files/decode-file.js';
import { ProblemCard } from '../../../ui/problem-card.js';
import { useToasts } from '../../../ui/toasts/toasts.js';
import { managerQuery, type Manager } from './manager-query.js';
import { MissingIssuer } from './missing-issuer.js';

const t = texts.panelCertificate;

interface PemFieldProps {
  readonly label: string;
  readonly help?: ReactNode;
  readonly value: string;
  readonly onChange: (text: string) => void;
  readonly isRequired?: boolean;
}

/** A field for PEM text, which can be pasted or read from files. */
function PemField({ value, onChange, ...field }: PemFieldProps): ReactElement {
  const files = useRef<HTMLInputElement>(null);
  const read = async (chosen: FileList | null): Promise<void> => {
    onChange((await Promise.all([...(chosen ?? [])].map(readPickedFile))).map(decodeFile).join('\n'));
  };
  return (
    <Field {...field}>
      {({ id, describedBy }) => (
        <div className="stack">
          <TextArea
            id={id}
            className="code"
            rows={2}
            resizeOrientation="vertical"
            spellCheck={false}
            aria-describedby={describedBy}
            value={value}
            onChange={(_event, text) => onChange(text)}
          />
          <input
            ref={files}
            type="file"
            multiple
            hidden
            onChange={({ target }) => {
              void read(target.files);
              target.value = '';
            }}
          />
          <div>
            <Button
              variant="secondary"
              size="sm"
              aria-label={t.chooseFor(field.label)}
              onClick={() => files.current?.click()}
            >
              {t.choose}
            </Button>
          </div>
        </div>
      )}
    </Field>
  );
}

/** Uploads a certificate for the panel. A dry run first shows which names it covers. */
export function CertificateDialog({ manager, onClose }: { manager: Manager; onClose: () => void }): ReactElement {
  const queries = useQueryClient();
  const { notify } = useToasts();
  const [certificate, setCertificate] = useState('');
  const [key, setKey] = useState('');
  const put = (dryRun: boolean) =>
    answerOf(
      api.PUT('/api/v1/manager/certificate', {
        params: { header: ifMatch(manager), query: { dryRun } },
        body: { certificate, ...(key.trim() === '' ? {} : { key }) },
      }),
    );
  const preview = useQuery({
    queryKey: ['preview', 'certificate', certificate, key],
    queryFn: () => put(true),
    enabled: certificate.trim() !== '',
    retry: false,
    // The query's cache key contains the certificate's private key, so the query must not stay in the cache.
    gcTime: 0,
  });
  const found = preview.data?.status.certificate;
  return (
    <FormDialog
      title={t.upload}
      about={t.dialogAbout}
      submit={t.use}
      isFit={found !== undefined}
      send={() => put(false)}
      onDone={(saved) => {
        queries.setQueryData(managerQuery.queryKey, saved);
        notify(t.taken);
      }}
      onClose={onClose}
    >
      <PemField label={t.certificate} value={certificate} onChange={setCertificate} isRequired />
      <PemField label={t.key} help={t.keyHelp} value={key} onChange={setKey} />
      {preview.error !== null && <ProblemCard error={preview.error} />}
      {found !== undefined && (
        <>
          <Alert isInline variant="success" title={t.fits(found.names.join(', '))}>
            <p>{t.until(found.issuer, day(found.notAfter))}</p>
            <p>{t.whoElse}</p>
          </Alert>
          <MissingIssuer certificate={found} />
        </>
      )}
    </FormDialog>
  );
}
