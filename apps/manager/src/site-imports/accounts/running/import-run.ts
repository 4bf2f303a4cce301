import type { AccountSurvey } from '#libs/contracts';
import type { Actor } from '../../../platform/actor/actor.js';
import type { Scope } from '../../../platform/actor/scopes.js';
import { SYSTEM_ACTOR } from '../../../platform/actor/system-actor.js';
import type { AccountImportEntity, ImportDetails, ImportPlan, ImportStep } from '../../model/account-import.js';

/** What an import needs, because it creates accounts and reads the backups of all customers. */
export const IMPORT_SCOPES: readonly Scope[] = ['accounts:write', 'sites:write'];

/** What the steps of an import work with. */
export interface ImportRun extends Omit<ImportDetails, 'survey'> {
  readonly id: string;
  readonly name: string;
  readonly actor: Actor;
  readonly survey: AccountSurvey;
  readonly plan: ImportPlan;
}

/** What beginning a step has achieved. Without an operation, the step is done. */
export interface Begun extends Pick<ImportStep, 'operationId' | 'tasks' | 'loginTask' | 'notes'> {
  /** A node that now has a part of the account. */
  readonly receiverId?: string;
}

/** The steps act in the name of the user who started the import. */
export const actorOf = ({ details }: Pick<AccountImportEntity, 'details'>): Actor => ({
  ...SYSTEM_ACTOR,
  ...details.startedBy,
  scopes: new Set(IMPORT_SCOPES),
});
