import type { SmsGatewayFile } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import type { Notice } from '#libs/notify';
import { PeerConnection } from '#libs/sms-peer';

const ANSWER_MS = 15_000;

/** Hands an alarm to the SMS gateway on this node. Returns null on success, otherwise the reason for the failure. */
export async function sendThroughGateway(
  node: Omit<SmsGatewayFile, 'ports' | 'section'>,
  port: number,
  { id, from, to, text }: Pick<Notice, 'id' | 'to' | 'text'> & { readonly from: string },
): Promise<string | null> {
  try {
    const connection = await PeerConnection.open(node, { machineId: node.machineId, addresses: ['127.0.0.1'], port });
    await connection.request({ verb: 'alarm', id, from, to, text }, ANSWER_MS).finally(() => connection.close());
    return null;
  } catch (error) {
    return messageOf(error);
  }
}
