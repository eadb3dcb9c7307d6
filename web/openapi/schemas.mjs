// Finds schemas in a parsed OpenAPI description.

/** Converts a field name as the TypeScript client does. */
export const camelCase = (name) => name.replace(/_([a-z0-9])/g, (_, next) => next.toUpperCase());

/** Returns the target of a reference, or the node itself if it is none. */
export function resolve(api, node) {
  const keys = node?.$ref?.split("/").slice(1);
  return keys ? keys.reduce((parent, key) => parent[key], api) : node;
}

/**
 * Returns the schema at a location such as `Room`, `Room.mentions[]`, `saveDraft:request` or
 * `linkFiles:200.links[]`.
 */
export function locate(api, location) {
  const [root, ...steps] = location.split(/\.|(?=\[\])/);
  const schema = steps.reduce(
    (parent, step) => resolve(api, step === "[]" ? parent?.items : parent?.properties?.[step]),
    root.includes(":") ? bodyOf(api, ...root.split(":")) : api.components.schemas[root],
  );
  return schema ?? fail(`docs/openapi has no schema at ${location}.`);
}

/** Rejects an entry of the list of types. */
export function fail(message) {
  throw new Error(`web/openapi/typescript-types.yaml: ${message}`);
}

/** Returns all operations, including the deprecated aliases. */
export function operations(api) {
  return Object.values(api.paths)
    .flatMap(Object.values)
    .filter(({ operationId }) => operationId);
}

/** Returns the schema and the examples of a request or response, or undefined if it is not JSON. */
export function jsonContent(api, body) {
  return resolve(api, body)?.content?.["application/json"];
}

/** Returns the nodes that a node contains or refers to, at any depth. */
export function reachable(api, reference, found = new Set()) {
  const node = resolve(api, reference);
  if (node && typeof node === "object" && !found.has(node)) {
    found.add(node);
    for (const child of Object.values(node)) {
      reachable(api, child, found);
    }
  }
  return found;
}

function bodyOf(api, id, part) {
  const operation = operations(api).find(({ operationId }) => operationId === id);
  const body = part === "request" ? operation?.requestBody : operation?.responses[part];
  return resolve(api, jsonContent(api, body)?.schema);
}
