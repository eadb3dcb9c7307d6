// Writes the JSON bodies of docs/openapi.yaml as types, with the client's camelCase field names.
// openapi-typescript cannot do this here, because it needs the compiler API of TypeScript 5.
import { readFileSync, writeFileSync } from "node:fs";
import { parse } from "yaml";

const source = readFileSync(new URL("../../../../../docs/openapi.yaml", import.meta.url), "utf8");
const { paths, components } = parse(source.replaceAll("x-const:", "const:"), { merge: true });

const camelCase = (name) => name.replace(/_([a-z0-9])/g, (_, letter) => letter.toUpperCase());
const nameOf = (reference) => reference.split("/").at(-1);
const union = (types) => `(${types.join(" | ") || "never"})`;

function typeOf(schema) {
  if (schema.$ref) {
    return `Schemas["${nameOf(schema.$ref)}"]`;
  }
  if ("const" in schema || schema.enum) {
    return union((schema.enum ?? [schema.const]).map((value) => JSON.stringify(value)));
  }
  if (Array.isArray(schema.type)) {
    return union(schema.type.map((type) => typeOf({ ...schema, type })));
  }
  if (schema.oneOf && !schema.properties) {
    return union(schema.oneOf.map(typeOf));
  }
  switch (schema.type ?? (schema.properties && "object")) {
    case "object":
      return objectOf(schema);
    case "array":
      return `${typeOf(schema.items ?? {})}[]`;
    case "integer":
      return "number";
    default:
      return schema.type ?? "unknown";
  }
}

function objectOf({ properties, required = [], additionalProperties }) {
  if (!properties) {
    return `Record<string, ${typeOf({ ...additionalProperties })}>`;
  }
  const fields = Object.entries(properties).map(
    ([name, schema]) =>
      `"${camelCase(name)}"${required.includes(name) ? "" : "?"}: ${typeOf(schema)}`,
  );
  return `{ ${fields.join("; ")} }`;
}

function jsonOf(bodies) {
  return union(
    bodies
      .map((body) =>
        body?.$ref ? components[body.$ref.split("/").at(-2)][nameOf(body.$ref)] : body,
      )
      .flatMap((body) => body?.content?.["application/json"]?.schema ?? [])
      .map(typeOf),
  );
}

const schemas = Object.entries(components.schemas).map(
  ([name, schema]) => `${name}: ${typeOf(schema)};`,
);
const operations = Object.values(paths)
  .flatMap(Object.values)
  .filter(({ operationId }) => operationId)
  .map(({ operationId, requestBody, responses }) => {
    const successes = Object.keys(responses).filter((status) => status.startsWith("2"));
    const response = jsonOf(successes.map((status) => responses[status]));
    return `${operationId}: { request: ${jsonOf([requestBody])}; response: ${response} };`;
  });

writeFileSync(
  new URL("generated.ts", import.meta.url),
  [
    "interface Schemas {",
    ...schemas,
    "}",
    "export interface Operations {",
    ...operations,
    "}",
  ].join("\n"),
);
