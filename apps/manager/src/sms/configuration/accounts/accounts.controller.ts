import { Controller } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import { objectRoutes } from '../../../changes/object-routes.js';
import { CreateSmsAccount, PatchSmsAccount, SmsAccountView, toAccountView } from './account.dto.js';
import type { SmsAccountEntity } from './account.entity.js';
import { SmsAccounts } from './accounts.service.js';

const Routes = objectRoutes({
  types: { create: CreateSmsAccount, patch: PatchSmsAccount, view: SmsAccountView, item: SmsAccountView },
  scopes: { read: 'sms:read', write: 'sms:write' },
  refusals: ['name-taken'],
  summaries: {
    list: 'Lists who may send messages.',
    get: 'Shows an account.',
    create: 'Adds an account: with its name and password, programs log in by SMPP and HTTP.',
    patch: 'Changes an account; its connections stay unless it is disabled.',
    remove: 'Deletes an account that has no messages on their way.',
  },
});

@ApiTags('sms')
@Controller('api/v1/sms/accounts')
export class SmsAccountsController extends Routes<SmsAccountEntity> {
  constructor(accounts: SmsAccounts) {
    super(accounts, { view: toAccountView, views: (rows) => rows.map(toAccountView) });
  }
}
