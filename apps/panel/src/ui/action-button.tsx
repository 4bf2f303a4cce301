import { Button, Tooltip, type ButtonProps } from '@patternfly/react-core';
import type { ReactElement } from 'react';
import type { GrantedObject, Scope } from '../api/right.js';
import { useRight } from '../api/rights.js';

interface ActionButtonProps extends Omit<ButtonProps, 'isDisabled' | 'isAriaDisabled' | 'scope'> {
  /** One of these is needed. */
  readonly scope: Scope | readonly Scope[];
  readonly object?: GrantedObject;
  /** Why it cannot be pressed now, whoever asks. */
  readonly blocked?: string | null;
}

/** A button for those who may press it. While it is blocked it is grey, says why, and stays reachable by keyboard. */
export function ActionButton({ scope, object, blocked = null, ...button }: ActionButtonProps): ReactElement | null {
  const { may } = useRight(scope, object);
  if (!may) return null;
  if (blocked === null) return <Button {...button} />;
  return (
    <Tooltip content={blocked}>
      <Button {...button} isAriaDisabled aria-description={blocked} />
    </Tooltip>
  );
}
