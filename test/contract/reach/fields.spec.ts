import { describe, expect, it } from 'vitest';
import { ROLE_SCOPES } from '../../../apps/manager/src/platform/actor/scopes.js';
import { listDecidedFields } from './decisions.js';
import { listReachingFields, readApiDocument } from './request-fields.js';

const document = readApiDocument();
const fields = listReachingFields(document, ROLE_SCOPES.operator);
const decided = listDecidedFields();

describe('the fields with which others than admins may name a file, a program or a host', () => {
  it('each have a decision in decisions.ts', () => {
    expect(fields.filter((field) => !decided.includes(field))).toEqual([]);
  });

  it('have no decision twice, and no decision is left over', () => {
    expect(decided.filter((field, index) => !fields.includes(field) || decided.indexOf(field) < index)).toEqual([]);
  });

  it('include a new field, however deep it is, unless only admins can set it', () => {
    const schema = { properties: { spec: { oneOf: [{ properties: { caFile: { type: ['string', 'null'] } } }] } } };
    const route = (scope: string) => ({
      post: { requestBody: { content: { json: { schema } } }, 'x-required-scopes': [scope] },
    });
    const paths = { '/api/v1/open/{id}': route('sms:write'), '/api/v1/closed': route('cluster:write') };
    expect(listReachingFields({ ...document, paths }, ROLE_SCOPES.operator)).toEqual(['open caFile']);
  });
});
