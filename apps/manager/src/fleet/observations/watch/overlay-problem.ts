import { type MachineReport, OVERLAY_PORT } from '#libs/contracts';
import { namesIn } from '../../../platform/common/names-in.js';

/** Describes what keeps a node from using the overlay. A peer that is not running has an alarm of its own. */
export function describeOverlayProblem(
  { overlay }: Pick<MachineReport, 'overlay'>,
  node: string,
  isRunning: (nodeId: string) => boolean = () => true,
): { message: string; hint: string } | null {
  if (overlay === undefined) return null;
  if (overlay.fault !== null) return { message: `${node} cannot set the overlay network up.`, hint: overlay.fault };
  const links = overlay.links.filter(({ nodeId }) => isRunning(nodeId));
  const silent = links.filter(({ state }) => state === 'down');
  if (silent.length > 0) {
    return {
      message: `${node} does not reach ${namesIn(silent)} through the overlay network.`,
      hint: `Allow UDP port ${OVERLAY_PORT} between the nodes, also in the provider's firewall.`,
    };
  }
  const narrow = links.filter(({ state }) => state === 'small-packets-only');
  if (narrow.length === 0) return null;
  return {
    message: `Large packets from ${node} to ${namesIn(narrow)} are lost in the overlay network.`,
    hint: "The network between the nodes must carry packets of 1450 bytes, or their fragments. Set the MTU of each node's interface to that of the provider's network.",
  };
}
