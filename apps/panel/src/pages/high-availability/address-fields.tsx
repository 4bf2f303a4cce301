import { type ReactElement, useState } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { texts } from '../../texts/index.js';
import { TextField } from '../../ui/dialogs/field.js';
import { Tick } from '../redundancy/rolling-runs/run-options.js';

type Request = Schemas['StartHaRun'];
const t = texts.twoServers;

interface Props {
  readonly requirements: Schemas['HaRequirementsView'];
  readonly request: Request;
  readonly onChange: (next: Request) => void;
}

function PublicAddresses({ requirements, request, onChange }: Props): ReactElement {
  const [siteText, setSiteText] = useState(request.siteAddresses?.join(', ') ?? '');
  const changeSites = (text: string): void => {
    setSiteText(text);
    onChange({ ...request, siteAddresses: text.split(/[\s,]+/).filter((one) => one !== '') });
  };
  return (
    <>
      {requirements.needsSiteAddress && (
        <TextField
          isRequired
          label={t.siteAddress}
          help={t.siteAddressHelp}
          pointer="/siteAddresses"
          value={siteText}
          onChange={changeSites}
        />
      )}
      {requirements.needsMailAddress && (
        <TextField
          isRequired
          label={t.mailAddress}
          help={t.mailAddressHelp}
          pointer="/mailAddress"
          value={request.mailAddress ?? ''}
          onChange={(next) => onChange({ ...request, mailAddress: next.trim() })}
        />
      )}
    </>
  );
}

/** Asks for the addresses that will move between the two servers. */
export function AddressFields(props: Props): ReactElement {
  const { requirements, request, onChange } = props;
  const { overlay = false, addresses: given = [], ...others } = request;
  const isReplacement = request.replacesNodeId !== undefined;
  const purposes = overlay || requirements.hasOverlay ? [] : requirements.addressesNeeded;
  const addresses = purposes.map((_purpose, index) => given[index] ?? '');
  // Without any address, the test of the network decides about the overlay.
  const changeAddresses = (next: string[]): void =>
    onChange(next.join('') === '' ? others : { ...others, addresses: next });
  return (
    <>
      {!isReplacement && <PublicAddresses {...props} />}
      {!isReplacement && !requirements.hasOverlay && (
        <Tick
          label={t.overlay}
          isChecked={overlay}
          onChange={(is) => onChange(is ? { ...others, overlay: true } : others)}
        />
      )}
      {purposes.map((purpose, index) => (
        <TextField
          key={purpose}
          label={t.address(purpose)}
          {...(index === 0 && { help: t.addressHelp })}
          pointer={`/addresses/${index}`}
          value={addresses[index] ?? ''}
          onChange={(next) => changeAddresses(addresses.with(index, next.trim()))}
        />
      ))}
    </>
  );
}
