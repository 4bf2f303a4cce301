import { Button, type ButtonProps } from '@patternfly/react-core';
import { type ReactElement, useRef } from 'react';

interface FileButtonProps extends Pick<ButtonProps, 'variant' | 'isDisabled' | 'children'> {
  readonly isMultiple?: boolean;
  readonly onChoose: (files: [File, ...File[]]) => void;
}

/** A button that lets the user choose files on their own computer. */
export function FileButton({ isMultiple = false, onChoose, ...button }: FileButtonProps): ReactElement {
  const input = useRef<HTMLInputElement>(null);
  return (
    <>
      <Button {...button} onClick={() => input.current?.click()} />
      <input
        ref={input}
        type="file"
        hidden
        multiple={isMultiple}
        onChange={({ target }) => {
          const [first, ...others] = Array.from(target.files ?? []);
          // Otherwise the browser reports no change when the same file is chosen again.
          target.value = '';
          if (first !== undefined) onChoose([first, ...others]);
        }}
      />
    </>
  );
}
