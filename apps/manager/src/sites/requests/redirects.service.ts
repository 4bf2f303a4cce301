import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { servedRedirect } from '#libs/contracts';
import { kindOf } from '#libs/kinds';
import { foldCase } from '#libs/sites';
import { fieldSchemas } from '../../changes/kinds/field-schemas.js';
import type { KindApi } from '../../changes/kinds/kind-api.js';
import { kindBodies } from '../../changes/kinds/kind-bodies.js';
import { KindServices } from '../../changes/kinds/kind-services.js';
import { invalidInput } from '../../platform/http/problems/validation.pipe.js';
import { SiteObjects } from '../objects/site-objects.js';
import { assertRedirectEnds } from '../request-rules/redirect-loops.js';
import { readRedirects, type Redirect, toServedRedirect } from '../request-rules/request-rules.js';

const kind = kindOf('redirect');

export const redirectApi: KindApi = {
  kind,
  bodies: kindBodies(kind, fieldSchemas(kind, { status: servedRedirect.shape.status })),
  summaries: { create: 'Adds a redirect to a site. A redirect that would cause a loop is refused.' },
};

/** Manages the redirects of sites. */
@Injectable()
export class Redirects extends SiteObjects<Redirect> {
  constructor(services: KindServices) {
    super(services, redirectApi);
  }

  protected override async completeSpec(
    tx: EntityManager,
    written: Partial<Redirect['spec']>,
    present: Redirect | null,
    row: Redirect,
  ): Promise<Redirect['spec']> {
    const spec = await super.completeSpec(tx, written, present, row);
    const changed = toServedRedirect(spec);
    const others = (await readRedirects(tx, [row.siteId]))
      .filter(({ id }) => id !== row.id)
      .map((other) => ({ ...toServedRedirect(other.spec), name: other.name }));
    const twin = others.find(
      ({ path, isPrefix }) => isPrefix === changed.isPrefix && foldCase(path) === foldCase(changed.path),
    );
    if (twin !== undefined)
      throw invalidInput([{ pointer: '/spec/path', message: `already has the redirect ${twin.name}` }]);
    await assertRedirectEnds(tx, row.siteId, others, changed);
    return spec;
  }
}
