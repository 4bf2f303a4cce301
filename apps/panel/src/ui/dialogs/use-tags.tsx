import { useState, type ReactNode } from 'react';
import { useIsCustomer } from '../../api/session.js';
import { texts } from '../../texts/index.js';
import { wordsIn } from '../typed.js';
import { TextField } from './field.js';

/** Keeps the input for an object's tags. Customers get none, because only the lists of operators use tags. */
export function useTags(present: { readonly tags?: readonly string[] } | null): [tags: string[], input: ReactNode] {
  const [text, setText] = useState(present?.tags?.join(', ') ?? '');
  const isCustomer = useIsCustomer();
  const input = <TextField {...texts.rareSettings.tags} pointer="/tags" value={text} onChange={setText} />;
  return [wordsIn(text), isCustomer ? undefined : input];
}
