import { Alert } from '@patternfly/react-core';
import type { ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';

/** The name of a route or keyword, with a warning if another one takes all its messages. */
export const RuleName = ({ name, status }: { name: string; status: Schemas['SmsRuleStatusView'] }): ReactElement => (
  <div>
    <strong>{name}</strong>
    {status.warning !== null && <Alert isInline isPlain component="p" variant="warning" title={status.warning} />}
  </div>
);
