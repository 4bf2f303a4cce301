import { findKind } from '#libs/kinds';
import { type Kind, KINDS } from '../kinds.js';
import { address } from './address.js';
import type { ApplyKind } from './apply-kind.js';
import { cluster } from './cluster.js';
import { describedKind } from './described.js';
import { directorSettings } from './director-settings.js';
import { dnsZone } from './dns-zone.js';
import { policy } from './policy.js';
import { redundancyGroup } from './redundancy-group.js';
import { redundancy } from './redundancy.js';
import { site } from './site.js';
import { smsBlockList, smsLink, smsSettings } from './sms.js';
import { store } from './store.js';
import { uploadAccount } from './upload-account.js';
import { user } from './user.js';
import { virtualService } from './virtual-service.js';
import { webhook } from './webhook.js';

/** The kinds that need more than their descriptor says, and those that have no descriptor. */
const SPECIAL: Readonly<Partial<Record<Kind, ApplyKind>>> = {
  cluster,
  address,
  policy,
  'director-settings': directorSettings,
  'virtual-service': virtualService,
  store,
  site,
  'upload-account': uploadAccount,
  'dns-zone': dnsZone,
  'sms-settings': smsSettings,
  'sms-link': smsLink,
  'sms-block-list': smsBlockList,
  redundancy,
  'redundancy-group': redundancyGroup,
  webhook,
  user,
};

function defaultOf(type: Kind): ApplyKind {
  const kind = findKind(type);
  if (kind?.exampleName === undefined || kind.path === null) throw new Error(`apply has no handler for ${type}`);
  return describedKind({ ...kind, path: kind.path, exampleName: kind.exampleName });
}

const handlers = KINDS.map((kind) => [kind, SPECIAL[kind] ?? defaultOf(kind)] as const);

/** The handler for each document kind. */
export const APPLY_KINDS = Object.fromEntries(handlers) as Readonly<Record<Kind, ApplyKind>>;
