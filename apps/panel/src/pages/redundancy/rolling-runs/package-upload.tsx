import { Button, Progress } from '@patternfly/react-core';
import { useMutation } from '@tanstack/react-query';
import { type ReactElement, useEffect, useRef, useState } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { uploadPackage } from '../../../api/files.js';
import { texts } from '../../../texts/index.js';
import { Field } from '../../../ui/dialogs/field.js';
import { FileButton } from '../../../ui/files/file-button.js';
import { ProblemCard } from '../../../ui/problem-card.js';

type Package = Schemas['UpgradePackageView'];
const t = texts.rolling;

export interface ChosenPackages {
  readonly packages: readonly Package[];
  /** False during an upload, and after a file was refused, so that no run starts with only a part of the choice. */
  readonly isComplete: boolean;
}

export const NO_PACKAGES: ChosenPackages = { packages: [], isComplete: true };

interface PackageUploadProps {
  readonly chosen: ChosenPackages;
  readonly onChange: (chosen: ChosenPackages) => void;
}

/** Uploads the packages for a rolling upgrade. Closing the form cancels the upload. */
export function PackageUpload({ chosen: { packages, isComplete }, onChange }: PackageUploadProps): ReactElement {
  const [progress, setProgress] = useState({ title: '', value: 0, max: 1 });
  const running = useRef<AbortController>(null);
  useEffect(() => {
    return () => running.current?.abort();
  }, []);
  const { mutate, reset, error, isPending } = useMutation({
    mutationFn: async (files: readonly File[]) => {
      running.current = new AbortController();
      const byId = new Map(packages.map((one) => [one.id, one]));
      for (const file of files) {
        onChange({ packages: [...byId.values()], isComplete: false });
        const onProgress = (value: number): void =>
          setProgress({ title: texts.files.uploadOf(file.name), value, max: file.size || 1 });
        onProgress(0);
        const stored = await uploadPackage(file, { onProgress, signal: running.current.signal });
        byId.set(stored.id, stored);
      }
      onChange({ packages: [...byId.values()], isComplete: true });
    },
  });
  const clear = (): void => {
    reset();
    onChange(NO_PACKAGES);
  };
  return (
    <Field label={t.packages} help={t.packagesHelp}>
      {({ describedBy }) => (
        <div className="stack" role="group" aria-label={t.packages} aria-describedby={describedBy}>
          {packages.length > 0 && (
            <ul>
              {packages.map(({ id, name, version, architecture }) => (
                <li key={id}>{t.packageLine(name, version, architecture)}</li>
              ))}
            </ul>
          )}
          {error !== null && <ProblemCard error={error} />}
          {isPending ? (
            <Progress size="sm" {...progress} />
          ) : (
            <div className="links">
              <FileButton variant="secondary" isMultiple onChoose={mutate}>
                {t.addPackages}
              </FileButton>
              {(packages.length > 0 || !isComplete) && (
                <Button variant="link" onClick={clear}>
                  {t.clearPackages}
                </Button>
              )}
            </div>
          )}
        </div>
      )}
    </Field>
  );
}
