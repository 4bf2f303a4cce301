// Finds changes in an OpenAPI document that break clients of an older one. Requests reject unknown fields, while
// responses may gain fields.

const METHODS = ['get', 'put', 'post', 'delete', 'patch', 'head', 'options'];
/**
 * The keywords that limit a value, each with the direction in which it becomes stricter. In requests, a keyword marked
 * `up` must not rise, and a keyword marked `down` must not fall.
 */
const BOUNDS = { minimum: 'up', minLength: 'up', minItems: 'up', maximum: 'down', maxLength: 'down', maxItems: 'down' };

/** Returns one line per break. The same break always produces the same line. */
export function breaksBetween(older, newer) {
  const breaks = [];
  const compatible = new Set();
  for (const [path, methods] of Object.entries(older.paths)) {
    for (const method of METHODS.filter((name) => name in methods)) {
      const where = `${method.toUpperCase()} ${path}`;
      const now = newer.paths[path]?.[method];
      if (now === undefined) breaks.push(`${where}: is gone`);
      else compareOperations({ older, newer, breaks, compatible }, where, methods[method], now);
    }
  }
  return [...new Set(breaks)].sort();
}

/** An empty list of security schemes equals a missing one, because the document sets no global default. */
const isOpen = ({ security = [] }) => security.length === 0 || security.some((way) => Object.keys(way).length === 0);

function compareOperations(context, where, before, after) {
  const { breaks } = context;
  if (before.operationId !== after.operationId) breaks.push(`${where}: its id was ${before.operationId}`);
  if (isOpen(before) && !isOpen(after)) breaks.push(`${where}: needs credentials`);
  compareParameters(context, where, before.parameters ?? [], after.parameters ?? []);
  const [body, bodyNow] = [before.requestBody, after.requestBody];
  if (bodyNow?.required === true && body?.required !== true) breaks.push(`${where} request: needs a body`);
  if (body !== undefined && bodyNow === undefined) breaks.push(`${where} request: takes no body any more`);
  for (const [type, { schema }] of Object.entries(body?.content ?? {})) {
    if (bodyNow === undefined) continue;
    const now = bodyNow.content?.[type];
    if (now === undefined) breaks.push(`${where} request: no ${type} any more`);
    else compareSchemas(context, 'request', `${where} request`, schema, now.schema);
  }
  for (const status of Object.keys(before.responses)) {
    if (after.responses[status] === undefined) {
      // No client breaks if an error no longer occurs.
      if (status.startsWith('2')) breaks.push(`${where} ${status}: is gone`);
      continue;
    }
    const response = resolveResponse(context.older, before.responses[status]);
    const now = resolveResponse(context.newer, after.responses[status]);
    for (const [name] of Object.entries(response.headers ?? {})) {
      if (now.headers?.[name] === undefined) breaks.push(`${where} ${status}: without the header ${name}`);
    }
    for (const [type, { schema }] of Object.entries(response.content ?? {})) {
      const content = now.content?.[type];
      if (content === undefined) breaks.push(`${where} ${status}: no ${type} any more`);
      else compareSchemas(context, 'answer', `${where} ${status}`, schema, content.schema);
    }
  }
}

function resolveResponse(document, response) {
  if (response.$ref === undefined) return response;
  const shared = document.components.responses?.[response.$ref.slice('#/components/responses/'.length)];
  if (shared === undefined) throw new Error(`The API document lacks ${response.$ref}.`);
  return shared;
}

function compareParameters(context, where, before, after) {
  const same = (one) => (other) => one.name === other.name && one.in === other.in;
  for (const parameter of before) {
    const now = after.find(same(parameter));
    const name = `${where} ${parameter.in} ${parameter.name}`;
    if (now === undefined) context.breaks.push(`${name}: is gone`);
    else {
      if (now.required === true && parameter.required !== true) context.breaks.push(`${name}: is required`);
      compareSchemas(context, 'request', name, parameter.schema, now.schema);
    }
  }
  for (const parameter of after) {
    if (parameter.required === true && !before.some(same(parameter))) {
      context.breaks.push(`${where} ${parameter.in} ${parameter.name}: is required`);
    }
  }
}

function resolve(document, schema) {
  let present = schema ?? {};
  for (let depth = 0; depth < 20; depth += 1) {
    const only = present.allOf?.length === 1 && present.properties === undefined ? present.allOf[0] : undefined;
    if (only !== undefined) present = { ...only, ...(present.nullable === true ? { nullable: true } : {}) };
    else if (typeof present.$ref === 'string') {
      const { nullable } = present;
      const name = present.$ref.slice('#/components/schemas/'.length);
      present = { ...document.components.schemas[name], ...(nullable === true ? { nullable } : {}) };
    } else break;
  }
  return present;
}

const partsOf = (schema) => schema.anyOf ?? schema.oneOf;

function typesOf(document, schema) {
  const parts = partsOf(schema);
  const types =
    parts !== undefined ? parts.flatMap((part) => typesOf(document, resolve(document, part))) : [schema.type].flat();
  const known = types.filter((type) => type !== undefined);
  return [...new Set(schema.nullable === true ? [...known, 'null'] : known)].sort();
}

function compareSchemas(context, direction, where, before, after, seen = new Set()) {
  const isNamed = before?.$ref !== undefined && after?.$ref !== undefined;
  const key = `${direction} ${before?.$ref ?? ''} ${before?.nullable} ${after?.$ref ?? ''} ${after?.nullable}`;
  // `seen` ends recursion; `compatible` saves comparing a schema again for each route that uses it.
  if (isNamed && (seen.has(key) || context.compatible.has(key))) return;
  const known = isNamed ? new Set(seen).add(key) : seen;
  const breakCount = context.breaks.length;
  const [old, now] = [resolve(context.older, before), resolve(context.newer, after)];
  compareTypes(context, direction, where, old, now);
  compareLimits(context, direction, where, old, now);
  compareProperties(context, direction, where, old, now, known);
  if (old.items !== undefined && now.items !== undefined) {
    compareSchemas(context, direction, `${where}/*`, old.items, now.items, known);
  }
  compareAlternatives(context, direction, where, old, now, known);
  if (isNamed && context.breaks.length === breakCount) context.compatible.add(key);
}

/**
 * Compares the alternatives of a union. Alternatives may be added and reordered, so each old alternative is compared
 * with the best-fitting new alternative of the same type.
 */
function compareAlternatives(context, direction, where, old, now, seen) {
  const typeOf = (document, part) => String(typesOf(document, resolve(document, part)));
  for (const part of partsOf(old) ?? []) {
    const type = typeOf(context.older, part);
    // If no new alternative has the same type, `compareTypes` has already decided whether that is a break.
    const candidates = (partsOf(now) ?? [now]).filter((one) => typeOf(context.newer, one) === type);
    const outcomes = candidates.map((candidate) => {
      const breaks = [];
      compareSchemas({ ...context, breaks }, direction, where, part, candidate, seen);
      return breaks;
    });
    context.breaks.push(...(outcomes.sort((a, b) => a.length - b.length)[0] ?? []));
  }
}

function compareTypes({ older, newer, breaks }, direction, where, old, now) {
  const [types, typesNow] = [typesOf(older, old), typesOf(newer, now)];
  if (types.length === 0 || typesNow.length === 0) return;
  // A request must still accept every old type, and a response must not gain new types.
  const wide = (list) => (list.includes('number') ? [...list, 'integer'] : list);
  const [all, part] = direction === 'request' ? [wide(typesNow), types] : [wide(types), typesNow];
  if (!part.every((type) => all.includes(type))) {
    breaks.push(`${where}: was ${types.join(' or ')}, is ${typesNow.join(' or ')}`);
  }
}

function compareLimits({ breaks }, direction, where, old, now) {
  if (direction !== 'request') return;
  const [values, valuesNow] = [old, now].map((schema) => ('const' in schema ? [schema.const] : schema.enum));
  const gone = (values ?? []).filter((value) => valuesNow !== undefined && !valuesNow.includes(value));
  for (const value of gone) breaks.push(`${where}: does not take ${JSON.stringify(value)} any more`);
  if (values === undefined && valuesNow !== undefined) breaks.push(`${where}: takes only some values`);
  if (now.pattern !== undefined && now.pattern !== old.pattern) breaks.push(`${where}: has the pattern ${now.pattern}`);
  for (const [bound, way] of Object.entries(BOUNDS)) {
    const [was, is] = [old[bound], now[bound]];
    const isTighter = is !== undefined && (was === undefined || (way === 'up' ? is > was : is < was));
    if (isTighter && !(way === 'up' && is === 0)) breaks.push(`${where}: ${bound} is ${is}`);
  }
}

function compareProperties(context, direction, where, old, now, seen) {
  const { breaks } = context;
  const [properties, propertiesNow] = [old.properties ?? {}, now.properties ?? {}];
  for (const [name, schema] of Object.entries(properties)) {
    const inner = `${where}/${name}`;
    if (propertiesNow[name] === undefined) breaks.push(`${inner}: is gone`);
    else compareSchemas(context, direction, inner, schema, propertiesNow[name], seen);
  }
  const [required, requiredNow] = [old.required ?? [], now.required ?? []];
  if (direction === 'request') {
    for (const name of requiredNow) if (!required.includes(name)) breaks.push(`${where}/${name}: is required`);
  } else {
    for (const name of required) {
      if (propertiesNow[name] !== undefined && !requiredNow.includes(name))
        breaks.push(`${where}/${name}: may be missing`);
    }
  }
}
