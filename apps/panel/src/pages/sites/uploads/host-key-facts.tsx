import type { ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { texts } from '../../../texts/index.js';
import { Fact } from '../../../ui/fact.js';

/** The fingerprints of the nodes' SSH host keys, as entries of a description list. */
export function HostKeyFacts({ hostKeys }: { hostKeys: readonly Schemas['UploadHostKeyView'][] }): ReactElement[] {
  return hostKeys.map(({ publicKey, fingerprint }) => (
    <Fact key={fingerprint} term={texts.uploads.hostKey(publicKey.split(' ')[0] ?? '')}>
      <code className="fingerprint">{fingerprint}</code>
    </Fact>
  ));
}
