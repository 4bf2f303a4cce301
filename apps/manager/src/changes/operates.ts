import { applyDecorators, type Type } from '@nestjs/common';
import { ApiExtraModels, ApiHeader, ApiResponse, getSchemaPath } from '@nestjs/swagger';
import { OperationView } from '../records/operations/operation.dto.js';
import { ImpactView, MachinePlanView } from './change.dto.js';
import { REMEDY_DESCRIPTION, RemedyPartView } from '../platform/http/problems/remedy.dto.js';

const changedSchema = (type: Type): object => ({
  type: 'object',
  required: ['operation', 'object', 'plan', 'impact', 'revision'],
  properties: {
    operation: { nullable: true, allOf: [{ $ref: getSchemaPath(OperationView) }], description: 'Null in a dry run.' },
    object: { nullable: true, allOf: [{ $ref: getSchemaPath(type) }], description: 'Null if the object was deleted.' },
    plan: {
      type: 'array',
      nullable: true,
      items: { $ref: getSchemaPath(MachinePlanView) },
      description: 'In a dry run, the steps that each node would run.',
    },
    impact: {
      nullable: true,
      allOf: [{ $ref: getSchemaPath(ImpactView) }],
      description: 'The affected services and servers.',
    },
    revision: { type: 'integer', nullable: true, description: 'The configuration revision that the change created.' },
    changed: { type: 'boolean', description: 'False if everything was already as requested.' },
    hint: { type: 'string', description: 'A suggested next step, such as adding a health check.' },
    remedy: { type: 'array', items: { $ref: getSchemaPath(RemedyPartView) }, description: REMEDY_DESCRIPTION },
  },
});

/**
 * Documents the responses to a change that nodes have to apply: 202 with an operation, or 200 or 201 if it finished in
 * time or is a dry run.
 */
export function Operates(type: Type, kind: 'creation' | 'change' = 'change'): MethodDecorator {
  const content = { 'application/json': { schema: changedSchema(type) } };
  const changed = {
    'X-Changed': { description: 'Whether the request changed anything.', schema: { type: 'string' as const } },
  };
  const location = { Location: { description: 'The URL of the operation.', schema: { type: 'string' as const } } };
  const answers = [
    {
      status: 202,
      description: 'Accepted. Poll the operation for the result.',
      headers: { ...location, ...changed },
      content,
    },
    {
      status: 200,
      description: 'Finished within `Prefer: wait`, or the result of a dry run.',
      headers: changed,
      content,
    },
    ...(kind === 'creation'
      ? [{ status: 201, description: 'Finished within `Prefer: wait`.', headers: { ...location, ...changed }, content }]
      : []),
  ];
  return applyDecorators(
    ApiExtraModels(type, OperationView, MachinePlanView, ImpactView),
    ApiHeader({
      name: 'Prefer',
      required: false,
      description: 'With `wait=N`, the response is sent when the operation finishes, or after N seconds (60 at most).',
    }),
    ...answers.map((answer) => ApiResponse(answer)),
  );
}
