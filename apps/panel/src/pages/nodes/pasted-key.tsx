import {
  Alert,
  DescriptionList,
  FormGroup,
  FormHelperText,
  HelperText,
  HelperTextItem,
  TextArea,
} from '@patternfly/react-core';
import { useQuery } from '@tanstack/react-query';
import { useEffect, useState, type ReactElement } from 'react';
import { ApiProblem, type Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../api/client.js';
import { texts } from '../../texts/index.js';
import { inFieldWords, withHint } from '../../ui/advice.js';
import { ProblemCard } from '../../ui/problem-card.js';
import { span, useNow } from '../../ui/time.js';
import { Fact } from '../../ui/fact.js';

export type DecodedKey = Schemas['JoinKeyView'];
const t = texts.join;
/** The debounce delay. It can be short, because a paste arrives as a single change. */
const PAUSE_MS = 150;

export interface PastedKey {
  readonly text: string;
  readonly key: DecodedKey | null;
  readonly error: Error | null;
}

/** Decodes the pasted join key once the text has stopped changing. */
export function usePastedKey(text: string): PastedKey {
  const [settled, setSettled] = useState(text);
  useEffect(() => {
    const timer = window.setTimeout(() => setSettled(text), PAUSE_MS);
    return () => window.clearTimeout(timer);
  }, [text]);
  const { data, error } = useQuery({
    queryKey: ['join-key', settled],
    queryFn: () => answerOf(api.POST('/api/v1/join-keys/decode', { body: { joinKey: settled } })),
    enabled: settled.trim() !== '',
    gcTime: 0,
    staleTime: Infinity,
    retry: false,
  });
  const isSettled = settled === text && text.trim() !== '';
  return { text, key: isSettled ? (data ?? null) : null, error: isSettled ? error : null };
}

function Decoded({ decoded }: { decoded: DecodedKey }): ReactElement {
  const { hostname, addresses, port, fingerprint, expiresAt, membership } = decoded;
  const now = useNow(1_000);
  return (
    <>
      <DescriptionList isCompact isHorizontal aria-label={t.decoded}>
        <Fact term={t.host}>
          <strong>{hostname}</strong>
        </Fact>
        <Fact term={t.addresses}>
          {addresses.join(', ')} ({port})
        </Fact>
        <Fact term={t.fingerprint}>
          <code className="fingerprint">{(fingerprint.match(/.{1,4}/g) ?? []).join(' ')}</code>
        </Fact>
        <Fact term={t.expires}>{t.in(span(new Date(expiresAt).getTime() - now))}</Fact>
      </DescriptionList>
      {membership !== null && (
        <Alert isInline variant={membership === 'joining' ? 'info' : 'warning'} title={t.known[membership]} />
      )}
    </>
  );
}

interface PasteBoxProps {
  readonly pasted: PastedKey;
  readonly isLocked: boolean;
  readonly onChange: (text: string) => void;
}

/** The input for the join key, with the decoded details or the validation error below it. */
export function PasteBox({ pasted: { text, key, error }, isLocked, onChange }: PasteBoxProps): ReactElement {
  const refusal = error instanceof ApiProblem && error.status === 422 ? error : null;
  return (
    <>
      <FormGroup label={t.key} fieldId="join-key" isRequired>
        <TextArea
          id="join-key"
          className="join-key"
          value={text}
          rows={4}
          autoFocus
          readOnly={isLocked}
          autoComplete="off"
          spellCheck={false}
          resizeOrientation="vertical"
          aria-describedby="join-key-help"
          validated={refusal === null ? (key === null ? 'default' : 'success') : 'error'}
          onChange={(_event, next) => onChange(next)}
        />
        <FormHelperText id="join-key-help">
          <HelperText isLiveRegion>
            {refusal === null ? (
              <HelperTextItem>{t.keyHelp}</HelperTextItem>
            ) : (
              <HelperTextItem variant="error">{withHint(inFieldWords(refusal.message), refusal)}</HelperTextItem>
            )}
          </HelperText>
        </FormHelperText>
      </FormGroup>
      {error !== null && refusal === null && <ProblemCard error={error} />}
      {key !== null && <Decoded decoded={key} />}
    </>
  );
}
