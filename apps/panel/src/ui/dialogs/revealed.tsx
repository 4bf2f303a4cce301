import type { ReactElement, ReactNode } from 'react';

function reveal(element: HTMLElement | null): void {
  element?.scrollIntoView({ block: 'nearest' });
}

/** An answer that comes into a long form: it is brought into sight, and told to those who do not see it. */
export function Revealed({ children }: { children: ReactNode }): ReactElement {
  return (
    <div ref={reveal} role="status">
      {children}
    </div>
  );
}
