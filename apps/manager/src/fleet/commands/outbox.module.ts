import { Module } from '@nestjs/common';
import { TypeOrmModule } from '@nestjs/typeorm';
import { DatabaseModule } from '../../platform/database/database.module.js';
import { SecretsModule } from '../../platform/secrets/secrets.module.js';
import { OperationsModule } from '../../records/operations/operations.module.js';
import { CommandOutbox } from './command-outbox.js';
import { CommandEntity } from './command.entity.js';
import { EndpointPublisher } from './endpoint-publisher.js';
import { EndpointPublisherService } from './endpoint-publisher.service.js';
import { MachineQuestions } from './machine-questions.js';
import { SupersededCommands } from './superseded-commands.js';
import { MachinesModule } from '../machines/machines.module.js';

/** Lets other modules issue commands to nodes. RelayModule delivers the commands. */
@Module({
  imports: [DatabaseModule, OperationsModule, MachinesModule, SecretsModule, TypeOrmModule.forFeature([CommandEntity])],
  providers: [
    CommandOutbox,
    MachineQuestions,
    SupersededCommands,
    { provide: EndpointPublisher, useClass: EndpointPublisherService },
  ],
  exports: [CommandOutbox, MachineQuestions, SupersededCommands, EndpointPublisher],
})
export class OutboxModule {}
