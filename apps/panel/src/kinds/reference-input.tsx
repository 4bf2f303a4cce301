import { useQuery } from '@tanstack/react-query';
import { useEffect, useRef, type ReactElement } from 'react';
import { type NamedObject, objectClient } from '#libs/api-client/browser';
import { findKind, readScopeOf, type ReferenceField } from '#libs/kinds';
import { answerOf, api } from '../api/client.js';
import { useSession } from '../api/session.js';
import { texts } from '../texts/index.js';
import { Choice, Ticks } from '../ui/dialogs/choices.js';
import { TextField } from '../ui/dialogs/field.js';
import { wordsIn } from '../ui/typed.js';

const t = texts.kinds;
/** More objects than this are easier to type than to pick. */
const LISTED_COUNT = 50;

interface ReferenceInputProps {
  readonly field: ReferenceField;
  readonly siteId: string | undefined;
  readonly pointer: string;
  readonly isNew: boolean;
  readonly value: string;
  readonly onChange: (value: string) => void;
}

/** The names to choose from. Undefined while they load, and null if they cannot be listed. */
function useNames(type: string, siteId: string | undefined): readonly string[] | null | undefined {
  const { scopes } = useSession();
  const kind = findKind(type);
  const ofSite = kind?.owner === 'site' && siteId !== undefined ? { site: siteId } : null;
  const isReadable = ofSite !== null || (kind !== undefined && scopes.includes(readScopeOf(kind)));
  const { data, isError } = useQuery({
    // The form decides by the first names that it gets, so they must not be those of an earlier form.
    gcTime: 0,
    queryKey: [type, 'names', ofSite],
    queryFn: () => answerOf(objectClient<NamedObject>(api, kind?.path ?? '').list({ ...ofSite, limit: LISTED_COUNT })),
    enabled: isReadable,
  });
  if (data === undefined) return isReadable && !isError ? undefined : null;
  return data.page.next === null ? data.items.map(({ name }) => name) : null;
}

/** Lets the user pick the objects that a field refers to. */
export function ReferenceInput({ field, siteId, pointer, isNew, value, onChange }: ReferenceInputProps): ReactElement {
  const { label, isList = false, isOptional = false } = field;
  const names = useNames(field.kind, siteId);
  const preselected = value === '' && !isList && !isOptional ? names?.[0] : undefined;
  useEffect(() => {
    if (preselected !== undefined) onChange(preselected);
  }, [preselected, onChange]);
  const isFirstLoad = useRef(true);
  useEffect(() => {
    if (names === undefined || !isFirstLoad.current) return;
    isFirstLoad.current = false;
    if (isNew && field.picksOnlyChoice === true && names?.length === 1) onChange(names.join());
  }, [names, isNew, field, onChange]);
  const help = names?.length === 0 ? `${field.help} ${t.noneYet}` : field.help;
  const common = { label, help, pointer };
  if (names === null)
    return (
      <TextField {...common} help={isList ? `${help} ${t.commaSeparated}` : help} value={value} onChange={onChange} />
    );
  const chosen = wordsIn(value);
  const options = [...new Set([...(names ?? []), ...chosen])].map((name) => [name, name] as const);
  if (isList)
    return <Ticks {...common} options={options} chosen={chosen} onChange={(next) => onChange(next.join(', '))} />;
  return (
    <Choice
      {...common}
      options={isOptional ? [['', t.notSet], ...options] : options}
      value={value}
      onChange={onChange}
    />
  );
}
