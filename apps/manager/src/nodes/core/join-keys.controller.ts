import { Body, Controller, HttpCode, Post } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import { parseJoinKey } from '#libs/join-key';
import { RequireScope } from '../../platform/actor/auth.decorators.js';
import { Clock } from '../../platform/config/clock.js';
import { Creates, Shows } from '../../platform/http/openapi.js';
import { DecodeJoinKey, JoinKeyView } from './join-key.dto.js';
import { MachineRepository } from '../../fleet/machines/machine.repository.js';

@ApiTags('node-tests')
@RequireScope('nodes:read')
@Controller('api/v1/join-keys')
export class JoinKeysController {
  constructor(
    private readonly machines: MachineRepository,
    private readonly clock: Clock,
  ) {}

  /** Shows the contents of a join key, without its secret. The node is not contacted, and nothing is stored. */
  @Post('decode')
  @HttpCode(200)
  @Creates('join-key-malformed', 'join-key-truncated', 'join-key-tampered', 'join-key-expired', 'join-key-version')
  @Shows(JoinKeyView)
  async decode(@Body() { joinKey }: DecodeJoinKey): Promise<JoinKeyView> {
    const key = parseJoinKey(joinKey, this.clock.now());
    const { version, nodeId, hostname, addresses, port, fingerprint, expiresAt, clusterId } = key;
    const known = await this.machines.find(nodeId);
    return {
      version,
      nodeId,
      hostname,
      addresses: [...addresses],
      port,
      fingerprint,
      expiresAt,
      clusterId,
      membership: known?.state ?? null,
    };
  }
}
