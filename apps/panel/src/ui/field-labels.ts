import { createContext, useContext, useEffect } from 'react';

/** What the fields in sight are called, by their pointers. A dialog has its own; the forms of a page share these. */
export const FieldLabels = createContext(new Map<string, string>());

/** Lets a refusal call the field as the form does. */
export function useLabelAt(pointer: string | undefined, label: string): void {
  const labels = useContext(FieldLabels);
  useEffect(() => {
    if (pointer === undefined) return undefined;
    labels.set(pointer, label);
    return () => void labels.delete(pointer);
  }, [labels, pointer, label]);
}
