import {
  Button,
  FormSelect,
  FormSelectOption,
  HelperText,
  HelperTextItem,
  Switch,
  TextInput,
} from '@patternfly/react-core';
import { Table, Tbody, Td, Th, Thead, Tr } from '@patternfly/react-table';
import { Fragment, useEffect, useState, type ReactElement } from 'react';
import { useRight } from '../../api/rights.js';
import { texts } from '../../texts/index.js';
import { useFault } from '../../ui/dialogs/faults.js';
import { TextField } from '../../ui/dialogs/field.js';
import { Loaded } from '../../ui/page.js';
import { shownNodeState } from '../../ui/shown-state.js';
import { StateLabel } from '../../ui/state-label.js';
import { useNodes } from '../queries.js';
import { isByMark, isMultiPort, isInvalidPort, type ServerDraft } from './draft.js';
import { isSameServer, listCandidates, type Candidate } from './candidates.js';
import { isAddress } from './networks.js';
import { TrialResultLabel, TrialButton } from './trial-results.js';
import { hasCheck, findTrialResult } from './trial.js';
import type { DraftTrial } from './use-trial.js';
import type { StepProps } from './template-step.js';

const t = texts.wizard;
const METHODS = ['direct-routing', 'masquerading', 'tunneling'] as const;

const COLUMNS = 6;

interface RowProps {
  readonly line: Candidate;
  /** The server's index among the selected servers, or -1 if it is not selected. */
  readonly index: number;
  /** Whether the next table row shows this server's trial result. */
  readonly hasResultRow: boolean;
  /** The service's port, which a server uses unless it is given its own. */
  readonly port: string;
  readonly onChange: (server: ServerDraft) => void;
  /** Removes an external server from the list. Null for a node, because nodes are always listed. */
  readonly onRemove: (() => void) | null;
}

function PortInput({ server, port, onChange }: Pick<RowProps, 'port' | 'onChange'> & { server: ServerDraft }) {
  if (server.method !== 'masquerading') return <span title={t.samePort}>{port}</span>;
  return (
    <TextInput
      type="number"
      min={1}
      max={65_535}
      aria-label={t.portOf(server.name)}
      placeholder={port}
      value={server.port}
      validated={isInvalidPort(server.port) ? 'error' : 'default'}
      isDisabled={!server.isEnabled}
      onChange={(_event, next) => onChange({ ...server, port: next })}
    />
  );
}

function ServerRow({ line, index, hasResultRow, port, onChange, onRemove }: RowProps): ReactElement {
  const { server, node } = line;
  const fault = useFault(`/realServers/${index}`);
  return (
    <Tr className={hasResultRow ? 'followed' : ''}>
      <Td dataLabel={t.works}>
        <Switch
          id={`works-${server.name}`}
          aria-label={t.worksFor(server.name)}
          isChecked={server.isEnabled}
          onChange={(_event, isEnabled) => onChange({ ...server, isEnabled })}
        />
      </Td>
      <Td dataLabel={t.node}>
        <strong>{server.name}</strong>{' '}
        <span className="soft">
          {node === null ? t.outside : node.spec.addresses.map(({ address }) => address).join(', ')}
        </span>{' '}
        {onRemove !== null && (
          <Button variant="link" isInline size="sm" aria-label={t.takeOff(server.name)} onClick={onRemove}>
            {t.remove}
          </Button>
        )}
        {fault !== null && (
          <HelperText>
            <HelperTextItem variant="error">{fault}</HelperTextItem>
          </HelperText>
        )}
      </Td>
      <Td dataLabel={texts.common.state}>
        {node !== null && <StateLabel state={shownNodeState(node)} isResting={node.spec.maintenance} />}
      </Td>
      <Td dataLabel={texts.servers.weight}>
        <TextInput
          type="number"
          min={0}
          aria-label={t.weightOf(server.name)}
          value={server.weight}
          isDisabled={!server.isEnabled}
          onChange={(_event, weight) => onChange({ ...server, weight })}
        />
      </Td>
      <Td dataLabel={texts.servers.method}>
        <FormSelect
          aria-label={t.methodOf(server.name)}
          value={server.method}
          isDisabled={!server.isEnabled}
          onChange={(_event, next) =>
            onChange({ ...server, method: METHODS.find((method) => method === next) ?? server.method })
          }
        >
          {METHODS.map((method) => (
            <FormSelectOption key={method} value={method} label={texts.servers.methods[method]} />
          ))}
        </FormSelect>
      </Td>
      <Td dataLabel={t.port}>
        <PortInput server={server} port={port} onChange={onChange} />
      </Td>
    </Tr>
  );
}

interface ServersStepProps extends StepProps {
  readonly trial: DraftTrial;
  /** Whether the rest of the draft is valid, so that the check trial can start automatically. */
  readonly isDraftValid: boolean;
}

/** Lets the user select the service's real servers and set their weights and forwarding methods. */
export function ServersStep({ draft, onChange, trial, isDraftValid }: ServersStepProps): ReactElement {
  const nodes = useNodes();
  const { may } = useRight('services:write');
  const isChecked = hasCheck(draft);
  const isDue =
    may && isDraftValid && trial.isPossible && trial.trial === null && trial.error === null && !trial.isRunning;
  const { run } = trial;
  useEffect(() => {
    if (isDue) run();
  }, [isDue, run]);
  const [outside, setOutside] = useState('');
  const [isMistyped, setMistyped] = useState(false);
  const isRefused = trial.error !== null && !trial.isRunning;
  const hasResult = (server: ServerDraft): boolean =>
    isChecked && (isRefused || findTrialResult(trial.trial, server) !== null);
  const without = (server: ServerDraft): ServerDraft[] => draft.servers.filter((other) => !isSameServer(other, server));
  const put = (server: ServerDraft): void => onChange({ ...draft, servers: [...without(server), server] });
  const port = isByMark(draft) || isMultiPort(draft) || draft.template === 'port-range' ? '' : draft.port;
  return (
    <Loaded query={nodes}>
      {({ items }) => (
        <>
          {isChecked && <TrialButton trial={trial} />}
          <Table aria-label={t.steps.who} variant="compact">
            <Thead>
              <Tr>
                <Th modifier="nowrap">{t.works}</Th>
                <Th>{t.node}</Th>
                <Th>{texts.common.state}</Th>
                <Th width={15}>{texts.servers.weight}</Th>
                <Th width={25}>{texts.servers.method}</Th>
                <Th width={15}>{t.port}</Th>
              </Tr>
            </Thead>
            <Tbody>
              {listCandidates(items, draft).map((line) => (
                <Fragment key={line.server.nodeId ?? line.server.name}>
                  <ServerRow
                    line={line}
                    port={port}
                    hasResultRow={hasResult(line.server)}
                    onChange={put}
                    index={draft.servers.filter(({ isEnabled }) => isEnabled).indexOf(line.server)}
                    onRemove={line.node === null ? () => onChange({ ...draft, servers: without(line.server) }) : null}
                  />
                  {hasResult(line.server) && (
                    <Tr aria-label={texts.trials.answerOf(line.server.name)}>
                      <Td colSpan={COLUMNS}>
                        <TrialResultLabel trial={trial} server={line.server} />
                      </Td>
                    </Tr>
                  )}
                </Fragment>
              ))}
            </Tbody>
          </Table>
          <div className="toolbar">
            <TextField
              label={t.addOutside}
              help={t.addOutsideHelp}
              fault={isMistyped ? t.noAddress : null}
              value={outside}
              onChange={(text) => {
                setOutside(text);
                setMistyped(false);
              }}
            />
            <Button
              variant="secondary"
              isDisabled={outside.trim() === ''}
              onClick={() => {
                const name = outside.trim();
                setMistyped(!isAddress(name));
                if (!isAddress(name)) return;
                put({ nodeId: null, name, isEnabled: true, weight: '1', method: draft.usualMethod, port: '' });
                setOutside('');
              }}
            >
              {t.addServer}
            </Button>
          </div>
        </>
      )}
    </Loaded>
  );
}
