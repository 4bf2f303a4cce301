export {
  NOTHING_MANAGED,
  type Decapsulation,
  type DeviceAddress,
  type MachineNetwork,
  type ManagedNetwork,
  type NetworkLink,
  type NetworkStep,
  type DesiredNetwork,
  type PolicyRoute,
  type PolicyRule,
} from './network.js';
export { findAheadOfOwn } from './address-order.js';
export { announcementFrames } from './announcement.js';
export {
  isRoleMacDevice,
  isVirtualMacDevice,
  roleMacDevice,
  roleMacOf,
  virtualMacDevice,
  virtualMacOf,
  virtualMacSettings,
} from './virtual-mac.js';
export {
  buildBroadcastProbe,
  buildProbePackets,
  identifyProbe,
  listTokenOffsets,
  PROBE_ADDRESSES,
} from './probe-packets.js';
export { deviceOfLabel } from './labels.js';
export { holderIn, isReplyFrom, questionFrame, requestFrame } from './question.js';
export { parseAddresses, parseDecapsulations, parseRoutes, parseRules } from './parse.js';
export { modulesFor, TUNNEL_MODULES, isTunnelDevice, tunnelOf } from './settings.js';
export { concernedBy } from './concerned-by.js';
export { needsDecapsulations, planMachineNetwork, recordStep, settingsOf } from './plan.js';
export { planRoleAddresses, type RoleAddressPlan } from './role-addresses.js';
export { renderNetworkStep } from './render.js';
export { followRenamedDevices, releaseAddresses, placeOn, adoptAddresses } from './network-target.js';
export {
  describeMarkingStep,
  listMarkingChains,
  MARKING_TABLE,
  parseMarkingTable,
  planPacketMarks,
  renderMarkingStep,
  type MarkingStep,
  type MarkingTable,
  type PacketMark,
} from './packet-marks.js';
export { buildGuardChains, type AddressPorts, type GuardChain, type LoopGuard } from './loop-guard.js';
export { changeSettings, NO_NETWORK_SETTINGS } from './layout/change-settings.js';
export { parseLayout, type Layout } from './layout/layout.js';
export { planLayout, type LayoutPlan } from './layout/plan-layout.js';
export {
  isInOverlay,
  OVERLAY_DEVICE,
  OVERLAY_PREFIX_LENGTHS,
  OVERLAY_MTU,
  overlayAddressOf,
  overlayMacOf,
  overlayPrefixOf,
  type OverlayNetworks,
} from './overlay/addressing.js';
export { hasExit, parseExits, type Exit } from './overlay/exits.js';
export { OVERLAY_TABLES, REMOVE_OVERLAY_TABLES, renderOverlayRules } from './overlay/return-rules.js';
export {
  parseForwardingEntries,
  parseReturnRouting,
  planReturnRouting,
  planSegment,
  type DesiredSegment,
  type ReturnRouting,
} from './overlay/segment.js';
export {
  parseTunnel,
  planTunnel,
  renderEndpoint,
  TUNNEL_DEVICE,
  tunnelAddressOf,
  type DesiredTunnel,
} from './overlay/tunnel.js';
export { inFamily, renderSet } from './nft-sets.js';
