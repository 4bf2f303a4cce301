import { z } from 'zod';
import { PROTOCOLS } from '#libs/domain';
import { id, ip, line, port } from './values.js';

/** As a source, this word stands for the addresses of all members of the cluster. */
export const MEMBERS = 'members';
/** As a source of the admin's rules, this word stands for the sites on the node itself. It is in no node's plan. */
export const SITES = 'sites';

/** Addresses become part of nftables rules, so their characters are checked apart from their form. */
const ADDRESS_CHARACTERS = /^[\da-f.:/]+$/i;
const networkForms = z.union([ip, z.cidrv4(), z.cidrv6()]);
const isNetwork = (text: string): boolean => ADDRESS_CHARACTERS.test(text) && networkForms.safeParse(text).success;
export const firewallAddress = ip.refine(isNetwork);
export const firewallNetwork = z
  .string()
  .max(50)
  .refine(isNetwork, 'must be an IP address, or a network such as 192.0.2.0/24');
export const firewallSource = z
  .string()
  .max(50)
  .refine(
    (text) => text === MEMBERS || text === SITES || isNetwork(text),
    'must be an IP address, a network such as 192.0.2.0/24, or the word members or sites',
  );
export const interfacePattern = z
  .string()
  .regex(/^[a-zA-Z0-9][\w.-]{0,13}[\w.*-]?$/, 'must be an interface name such as eth1 or br-*');

/** The IP protocols without ports, by their numbers. `ipv6` is IPv6 inside a tunnel. */
export const PORTLESS_PROTOCOLS = { ipip: 4, ipv6: 41, gre: 47, esp: 50, ah: 51, ospf: 89, vrrp: 112 } as const;
export const portlessProtocol = z.enum(Object.keys(PORTLESS_PROTOCOLS) as (keyof typeof PORTLESS_PROTOCOLS)[]);

/** One kind of incoming traffic that a node accepts or blocks. */
const trafficRule = z.object({
  purpose: line(200),
  /**
   * `cluster` and `service` are derived. The ports of a `cluster` rule are closed to all other sources, even for open
   * connections. `allow` and `block` are the admin's.
   */
  kind: z.enum(['cluster', 'service', 'allow', 'block']),
  protocol: z.enum([...PROTOCOLS, ...portlessProtocol.options]),
  ports: z.array(z.object({ from: port.min(1), to: port.min(1) })),
  /** Empty means anyone. */
  sources: z.array(firewallSource.refine((text) => text !== SITES)),
  /** Empty means every address of the node. */
  destinations: z.array(firewallAddress),
  interface: interfacePattern.optional(),
  /** Also open to guests: hosts that are joining, and members that have knocked from an unknown address. */
  admitsGuests: z.boolean().optional(),
});

/** All that a node must accept, except SSH, whose ports only the node knows. */
export const firewallPlan = z.object({
  members: z.array(firewallNetwork),
  /** These count as members too, but a node rarely sends from one. */
  movingAddresses: z.array(firewallAddress),
  rules: z.array(trafficRule),
  /** The firewall marks of services whose packets the admin marks. */
  marks: z.array(z.int().min(1)),
});

/** A port, or a protocol without ports, that was in use before the node's firewall was turned on. */
export const keptListener = z.object({ protocol: trafficRule.shape.protocol, port: port.min(1).optional() });
export const KEPT_PURPOSE = 'Already listening';

export const toKeptRule = ({ protocol, port: kept }: KeptListener): TrafficRule => ({
  purpose: KEPT_PURPOSE,
  kind: 'service',
  protocol,
  ports: kept === undefined ? [] : [{ from: kept, to: kept }],
  sources: [],
  destinations: [],
});

export const firewallSection = firewallPlan.extend({
  /** If true, the node also accepts what was listening when it first got this setting. */
  keepsListeners: z.boolean().optional(),
  knockTokens: z.array(z.string().regex(/^[0-9a-f]{32}$/)),
  /** Set until the admin confirms. After these seconds or a reboot, the node returns to its last confirmed rules. */
  trial: z.object({ id, seconds: z.int().min(1) }).optional(),
});

export const observedFirewall = z.object({
  /** `suspended`: a setting of the agent keeps the firewall off. */
  state: z.enum(['on', 'unconfirmed', 'rolled-back', 'suspended']),
  trialId: id.optional(),
  sshPorts: z.array(port).max(64),
  kept: z.array(keptListener).max(250).optional(),
});

const endpoint = z.object({ protocol: z.enum(PROTOCOLS), address: ip, port });

/** `foreignServices` are the IPVS services that Directorate does not manage. */
export const firewallQuestion = z.object({ plan: firewallPlan, foreignServices: z.array(endpoint) });

export const CUT_OFF_MAX = 200;

/** Result of `firewall.examine`. */
export const firewallExamination = z.object({
  sshPorts: observedFirewall.shape.sshPorts,
  /** The listeners that only the node itself, or only members, can reach while the firewall is on. */
  cutOff: z
    .array(
      z.object({
        program: line(100),
        protocol: z.enum(PROTOCOLS),
        address: line(100),
        port,
        isOpenToMembers: z.boolean(),
      }),
    )
    .max(CUT_OFF_MAX),
  /** The commands that add what an active ufw or firewalld lacks. */
  missingCommands: z.array(line(1000)).max(1000),
});

export type TrafficRule = z.infer<typeof trafficRule>;
export type KeptListener = z.infer<typeof keptListener>;
export type FirewallPlan = z.infer<typeof firewallPlan>;
export type FirewallSection = z.infer<typeof firewallSection>;
export type ObservedFirewall = z.infer<typeof observedFirewall>;
export type FirewallExamination = z.infer<typeof firewallExamination>;
