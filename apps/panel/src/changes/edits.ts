import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../api/client.js';
import { ifMatch } from '../api/outdated.js';

/** One load balancing change. It is either applied immediately or collected in a change set. */
export type Edit =
  | { readonly resource: 'virtual-service'; readonly action: 'create'; readonly body: Schemas['CreateVirtualService'] }
  | {
      readonly resource: 'virtual-service';
      readonly action: 'update';
      readonly id: string;
      readonly revision: number;
      readonly body: Schemas['PatchVirtualService'];
    }
  | { readonly resource: 'virtual-service'; readonly action: 'delete'; readonly id: string; readonly revision: number }
  | {
      readonly resource: 'real-server';
      readonly action: 'create';
      readonly virtualServiceId: string;
      readonly body: Schemas['CreateRealServer'];
    }
  | {
      readonly resource: 'real-server';
      readonly action: 'update';
      readonly virtualServiceId: string;
      readonly id: string;
      readonly revision: number;
      readonly body: Schemas['PatchRealServer'];
    }
  | {
      readonly resource: 'real-server';
      readonly action: 'delete';
      readonly virtualServiceId: string;
      readonly id: string;
      readonly revision: number;
    };

/** Options for applying a change: dry run, automatic rollback, and overrides of the safety checks. */
export interface Control {
  readonly dryRun?: boolean;
  readonly confirmWithinSeconds?: number;
  readonly confirmBlastRadius?: boolean;
  readonly insistOnAddresses?: boolean;
}

/** The response of every API route that changes the configuration. */
export interface ChangeAnswer {
  readonly operation: Schemas['OperationView'] | null;
  readonly object: { readonly id: string } | null;
  readonly plan: Schemas['MachinePlanView'][] | null;
  readonly impact: Schemas['ImpactView'] | null;
  readonly hint?: string;
}

/** Applies the edit through the API route of its resource. */
export function sendEdit(edit: Edit, query: Control): Promise<ChangeAnswer> {
  return edit.resource === 'virtual-service' ? sendService(edit, query) : sendServer(edit, query);
}

function sendService(edit: Extract<Edit, { resource: 'virtual-service' }>, query: Control): Promise<ChangeAnswer> {
  if (edit.action === 'create')
    return answerOf(api.POST('/api/v1/virtual-services', { params: { query }, body: edit.body }));
  const params = { path: { id: edit.id }, header: ifMatch(edit), query };
  if (edit.action === 'delete') return answerOf(api.DELETE('/api/v1/virtual-services/{id}', { params }));
  return answerOf(api.PATCH('/api/v1/virtual-services/{id}', { params, body: edit.body }));
}

function sendServer(edit: Extract<Edit, { resource: 'real-server' }>, query: Control): Promise<ChangeAnswer> {
  const { virtualServiceId: id } = edit;
  if (edit.action === 'create') {
    const params = { path: { id }, query };
    return answerOf(api.POST('/api/v1/virtual-services/{id}/real-servers', { params, body: edit.body }));
  }
  const params = { path: { id, serverId: edit.id }, header: ifMatch(edit), query };
  const route = '/api/v1/virtual-services/{id}/real-servers/{serverId}';
  if (edit.action === 'delete') return answerOf(api.DELETE(route, { params }));
  return answerOf(api.PATCH(route, { params, body: edit.body }));
}

/** Adds the edit to a change set without applying it. */
export function collectEdit(changeSetId: string, edit: Edit): Promise<Schemas['ChangeSetView']> {
  const item = {
    resource: edit.resource,
    action: edit.action,
    ...('id' in edit ? { id: edit.id, revision: edit.revision } : {}),
    ...('virtualServiceId' in edit && edit.action === 'create' ? { virtualServiceId: edit.virtualServiceId } : {}),
    ...('body' in edit ? { body: { ...edit.body } } : {}),
  };
  const params = { path: { id: changeSetId } };
  return answerOf(api.POST('/api/v1/change-sets/{id}/items', { params, body: item }));
}
