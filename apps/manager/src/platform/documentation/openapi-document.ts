import type { INestApplication } from '@nestjs/common';
import { DocumentBuilder, type OpenAPIObject, SwaggerModule } from '@nestjs/swagger';
import { VERSION } from '#libs/config';
import { namedSchemas } from '../schemas/named-schemas.js';
import { withConventions } from './conventions.js';
import { withPlainPatterns } from './plain-patterns.js';
import { withoutRequestDefaults } from './request-defaults.js';
import { withSharedResponses } from './shared-responses.js';

const DESCRIPTION = `The complete API of Directorate. The panel and the CLI use it too.

* **Log in** with \`POST /api/v1/sessions\`, or send a token: \`Authorization: Bearer …\`.
* **Errors** are problem documents (RFC 9457) with a stable \`code\`; each has a page at \`/problems/<code>\`.
* **Changes** require \`If-Match\` with the ETag that you last read. \`?dryRun=true\` checks everything and changes nothing.
* **Long-running changes** return 202 with an operation; \`Prefer: wait=30\` waits for it to finish.
* **Retries**: a POST with an \`Idempotency-Key\` takes effect only once, however often it is sent within 24 hours.
* **Lists** are paginated: send \`page.next\` as \`cursor=\` until it is null. Unknown fields are refused in requests; ignore them in responses.
* **\`fields=\`** limits a response to the fields that you list.
* **Rate limits**: the \`RateLimit-*\` headers show how many requests are left; a 429 response includes \`Retry-After\`.`;

/** The OpenAPI 3.1 document of the running code. */
export function openApiDocument(app: INestApplication): OpenAPIObject {
  const config = new DocumentBuilder()
    .setOpenAPIVersion('3.1.0')
    .setTitle('Directorate')
    .setDescription(DESCRIPTION)
    .setVersion(VERSION)
    .setLicense('Apache-2.0', 'https://www.apache.org/licenses/LICENSE-2.0')
    .addServer('/', 'This manager')
    .addBearerAuth({ type: 'http', scheme: 'bearer', description: 'A session token or an API token.' })
    .build();
  const document = SwaggerModule.createDocument(app, config, {
    operationIdFactory: (controller, method) => `${controllerName(controller)}.${method}`,
  });
  const { schemas, ...others } = document.components ?? {};
  const components = { ...others, schemas: { ...schemas, ...namedSchemas() } };
  const complete = withSharedResponses(withConventions({ ...document, components }));
  return withPlainPatterns(withoutRequestDefaults(complete));
}

/** `VirtualServicesController` → `virtualServices`. */
function controllerName(controller: string): string {
  const name = controller.replace(/Controller$/, '');
  return name.charAt(0).toLowerCase() + name.slice(1);
}
