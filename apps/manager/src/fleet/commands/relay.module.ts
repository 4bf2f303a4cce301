import { Module } from '@nestjs/common';
import { ClusterModule } from '../cluster/cluster.module.js';
import { DatabaseModule } from '../../platform/database/database.module.js';
import { SecretsModule } from '../../platform/secrets/secrets.module.js';
import { OperationsModule } from '../../records/operations/operations.module.js';
import { RedisModule } from '../../platform/redis/redis.module.js';
import { StoredDocumentsModule } from '../stored-documents/stored-documents.module.js';
import { CommandAnswers } from './command-answers.js';
import { CommandEnvelopes } from './command-envelopes.js';
import { CommandPayloads } from './command-payloads.js';
import { CommandQueues } from './command-queues.js';
import { CommandRelay } from './command-relay.js';
import { CommandTurns } from './command-turns.js';
import { CommandRepository } from './command.repository.js';
import { OutboxModule } from './outbox.module.js';

/** Delivers commands to the nodes and records their outcomes. */
@Module({
  imports: [
    DatabaseModule,
    ClusterModule,
    OperationsModule,
    RedisModule,
    OutboxModule,
    SecretsModule,
    StoredDocumentsModule,
  ],
  providers: [
    CommandRepository,
    CommandPayloads,
    CommandEnvelopes,
    CommandQueues,
    CommandRelay,
    CommandAnswers,
    CommandTurns,
  ],
  exports: [CommandRepository, CommandPayloads, CommandQueues, CommandRelay, CommandAnswers, CommandTurns],
})
export class RelayModule {}
