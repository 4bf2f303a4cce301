import { Module } from '@nestjs/common';
import { TypeOrmModule } from '@nestjs/typeorm';
import { DatabaseModule } from '../../platform/database/database.module.js';
import { PolicyEntity } from './policy.entity.js';
import { PolicyRepository } from './policy.repository.js';

/** Gives services access to the stored policies. */
@Module({
  imports: [DatabaseModule, TypeOrmModule.forFeature([PolicyEntity])],
  providers: [PolicyRepository],
  exports: [PolicyRepository],
})
export class PolicyModelModule {}
