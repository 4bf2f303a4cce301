import type { Command } from 'commander';
import type { Schemas } from '#libs/api-client';
import { kindOf } from '#libs/kinds';
import type { ControlledOptions } from '../../change.js';
import type { SessionOf } from '../../session.js';
import { fieldColumns } from '../../kinds/field-columns.js';
import { fieldFlags } from '../../kinds/field-flags.js';
import { addKindCommands } from '../../kinds/kind-commands.js';
import type { Prompt } from '../../prompt.js';

type TrustedProxy = Schemas['TrustedProxyView'];

/** Adds `trusted-proxies list | show | add | update | remove`. */
export function addTrustedProxies(program: Command, sessionOf: SessionOf, prompt: Prompt): void {
  const kind = kindOf('trusted-proxy');
  const noun = program.command('trusted-proxies').description('run sites behind a CDN or a load balancer');
  addKindCommands<TrustedProxy, TrustedProxy, ControlledOptions>(noun, sessionOf, {
    kind,
    flags: fieldFlags(kind, prompt),
    columns: [
      ...fieldColumns(kind),
      { heading: 'SITES', cell: ({ spec }) => (spec.sites.length === 0 ? '(all)' : spec.sites) },
      { heading: 'NETWORKS', cell: ({ status }) => String(status.networks.length) },
      { heading: 'SOURCE', cell: ({ status }) => status.reason },
    ],
  });
}
