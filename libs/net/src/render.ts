import type { AddressFamily } from '#libs/domain';
import { DomainError } from '#libs/errors';
import type { NetworkStep, PolicyRoute, PolicyRule } from './network.js';

const familyOption = (family: AddressFamily): string => (family === 'ipv6' ? '-6' : '-4');

/** systemd-networkd deletes the rules and routes of other programs, except those that seem to be the kernel's. */
const AS_KERNEL = ['protocol', 'kernel'];

function renderRule(verb: 'add' | 'del', rule: PolicyRule): string[] {
  return [
    'ip', familyOption(rule.family), 'rule', verb, 'from', rule.from,
    ...(rule.to === undefined ? [] : ['to', rule.to.address]),
    ...(rule.protocol === null ? [] : ['ipproto', rule.protocol]),
    ...(rule.port === 0 ? [] : ['sport', String(rule.port)]),
    ...(rule.to === undefined || rule.to.port === 0 ? [] : ['dport', String(rule.to.port)]),
    'lookup', String(rule.table), 'priority', String(rule.priority),
    ...(verb === 'add' ? AS_KERNEL : []),
  ]; // prettier-ignore
}

function renderRoute(verb: 'replace' | 'del', route: PolicyRoute): string[] {
  return [
    'ip',
    familyOption(route.family),
    'route',
    verb,
    'default',
    'via',
    route.via,
    'dev',
    route.device,
    'table',
    String(route.table),
    ...(verb === 'replace' ? AS_KERNEL : []),
  ];
}

/** Renders a step as an ip(8), modprobe(8) or sysctl(8) command, both for running and for display. */
export function renderNetworkStep(step: NetworkStep): string[] {
  const words = wordsOf(step);
  const bad = words.find((word) => !/^[\x21-\x7e]+$/.test(word));
  if (bad === undefined) return words;
  throw new DomainError(
    'invalid-input',
    `The argument ${JSON.stringify(bad)} cannot be passed to ${words[0] ?? 'a program'}.`,
    {
      hint: 'Use printable characters without spaces.',
    },
  );
}

function wordsOf(step: NetworkStep): string[] {
  switch (step.kind) {
    case 'load-module':
      return ['modprobe', step.module];
    case 'set-sysctl':
    case 'restore-sysctl':
      return ['sysctl', '-w', `${step.name}=${step.value}`];
    case 'link-up':
    case 'link-down':
      return ['ip', 'link', 'set', 'dev', step.device, step.kind === 'link-up' ? 'up' : 'down'];
    case 'add-decapsulation':
    case 'remove-decapsulation': {
      const { family, port } = step.decapsulation;
      const isNew = step.kind === 'add-decapsulation';
      return [
        'ip',
        familyOption(family),
        'fou',
        isNew ? 'add' : 'del',
        'port',
        String(port),
        ...(isNew ? ['gue'] : []),
      ];
    }
    case 'add-address':
    case 'remove-address': {
      const { address, prefixLength, device } = step.address;
      const verb = step.kind === 'add-address' ? 'replace' : 'del';
      // `nodad` makes the address usable at once, even if its previous owner still has it. `preferred_lft 0` keeps it
      // from being the source of the node's own connections (ip-address(8)).
      const options = step.kind === 'add-address' && address.includes(':') ? ['nodad', 'preferred_lft', '0'] : [];
      return ['ip', 'addr', verb, `${address}/${prefixLength}`, 'dev', device, ...options];
    }
    case 'add-route':
    case 'remove-route':
      return renderRoute(step.kind === 'add-route' ? 'replace' : 'del', step.route);
    case 'add-rule':
    case 'remove-rule':
      return renderRule(step.kind === 'add-rule' ? 'add' : 'del', step.rule);
  }
}
