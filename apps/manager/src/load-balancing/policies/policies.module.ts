import { Module } from '@nestjs/common';
import { ChangesModule } from '../../changes/changes.module.js';
import { ConfigurationKinds } from '../../changes/kinds/configuration-kinds.js';
import { policyKind } from './policy.kind.js';
import { DatabaseModule } from '../../platform/database/database.module.js';
import { LoadBalancingModule } from '../services/load-balancing.module.js';
import { Followers } from './followers.js';
import { PoliciesController } from './policies.controller.js';
import { PoliciesService } from './policies.service.js';
import { PolicyModelModule } from '../model/policy-model.module.js';
import { PolicyViews } from './policy-views.js';

@Module({
  imports: [DatabaseModule, ChangesModule, LoadBalancingModule, PolicyModelModule],
  controllers: [PoliciesController],
  providers: [PoliciesService, Followers, PolicyViews],
  exports: [PoliciesService],
})
export class PoliciesModule {
  constructor(kinds: ConfigurationKinds, policies: PoliciesService) {
    kinds.register(policyKind(policies));
  }
}
