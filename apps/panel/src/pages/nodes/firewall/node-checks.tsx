import { CodeBlock, CodeBlockCode } from '@patternfly/react-core';
import type { ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { texts } from '../../../texts/index.js';

const t = texts.firewall.check;

/** What the firewall cuts off on each node, and what another firewall there lacks. */
export function NodeChecks({ nodes }: Schemas['FirewallCheckView']): ReactElement {
  return (
    <div className="stack">
      {nodes.map(({ nodeId, name, error, sshPorts, cutOff, missingCommands }) => (
        <div key={nodeId}>
          <p>
            <strong>{name}:</strong> {error === null ? t.summary(sshPorts.join(', '), cutOff.length) : t.failed(error)}
          </p>
          <ul className="lines">
            {cutOff.map(({ program, protocol, port, address, isOpenToMembers }) => (
              <li key={`${program} ${protocol} ${address} ${port}`}>
                {program} <span className="soft">{t.listener(`${protocol}/${port}`, address, isOpenToMembers)}</span>
              </li>
            ))}
          </ul>
          {missingCommands.length > 0 && (
            <>
              <p>{t.missing}</p>
              <CodeBlock>
                <CodeBlockCode>{missingCommands.join('\n')}</CodeBlockCode>
              </CodeBlock>
            </>
          )}
        </div>
      ))}
    </div>
  );
}
