// Generates the TypeScript client's types from the schemas of the OpenAPI description.
// openapi-typescript cannot do this: the client has its own type names and camelCase fields.
import { createComments } from "./comments.mjs";
import { camelCase, fail, locate, operations, reachable, resolve } from "./schemas.mjs";

const HEADER = `// Generated from docs/openapi and web/openapi/typescript-types.yaml by
// \`npm run generate --prefix web\`. Do not edit.
`;

/**
 * Returns the source of a module that exports a type for each schema of an object or enum.
 *
 * @param api the parsed OpenAPI description
 * @param table the parsed typescript-types.yaml, which explains its own format
 */
export function typescript(api, table) {
  const listed = listedTypes(api, table);
  const types = [...listed, ...defaultTypes(api, listed, table.unexported?.split(" ") ?? [])];
  const commentOf = createComments(api);

  function declare(type) {
    const [schema] = type.schemas;
    const comment = commentOf(type.description ?? (type.pick ? "" : schema.description));
    if (!schema.properties) {
      return `${comment}export type ${type.name} = ${type.type ?? expand(schema, type)};\n`;
    }
    const bases = type.extends ? ` extends ${[type.extends].flat().join(", ")}` : "";
    return `${comment}export interface ${type.name}${type.parameters ?? ""}${bases} ${body(type)}\n`;
  }

  /** Returns the fields that a type declares, as a map from their names to their schemas. */
  function ownFields(type) {
    const all = new Map();
    for (const { properties } of type.schemas) {
      for (const [name, schema] of Object.entries(properties)) {
        all.set(name, all.get(name) ?? schema);
      }
    }
    const { pick, omit = [], optional = [], required = [], types: overrides = {} } = type;
    const adjusted = [...optional, ...required, ...Object.keys(overrides)];
    const unknown = [...(pick ?? []), ...omit, ...adjusted].find((name) => !all.has(name));
    if (unknown) {
      fail(`The schema of ${type.name} has no field ${unknown}.`);
    }
    const inherited = inheritedFields(type);
    return [...all].filter(
      ([name]) =>
        (pick ? pick.includes(name) : !omit.includes(name)) &&
        (!inherited.includes(name) || adjusted.includes(name)),
    );
  }

  function inheritedFields(type) {
    return [type.extends ?? []]
      .flat()
      .map(
        (base) =>
          types.find(({ name }) => name === base) ??
          fail(`${type.name} extends ${base}, which has no entry.`),
      )
      .flatMap((base) => [...inheritedFields(base), ...ownFields(base).map(([name]) => name)]);
  }

  function body(type) {
    const fields = ownFields(type).map(([name, schema]) => {
      const isRequired =
        type.required?.includes(name) ||
        (!type.optional?.includes(name) && type.schemas.every((s) => s.required?.includes(name)));
      const text = type.types?.[name] ?? fieldType(type, name, schema, isRequired);
      const comment = commentOf(schema.description ?? inheritedDescription(schema));
      return `${comment}readonly ${camelCase(name)}${isRequired ? "" : "?"}: ${text};\n`;
    });
    return `{\n${fields.join("").replace(/^(?=.)/gm, "  ")}}`;
  }

  /** A named type has its own comment, and the format of IDs needs none. */
  function inheritedDescription(schema) {
    const target = resolve(api, schema.oneOf?.[0] ?? schema);
    return nameOf(target) || target === api.components.schemas.Id ? "" : target.description;
  }

  /** In a request, null means the same as an omitted field, so the client uses only `undefined`. */
  function fieldType(owner, name, schema, isRequired) {
    const text = typeOf(schema, owner);
    if (!owner.isRequest && !owner.explicitUndefined?.includes(name)) {
      return text;
    }
    const value = owner.nullable ? text : text.replace(/ \| null$/, "");
    return isRequired ? value : `${value} | undefined`;
  }

  function nameOf(schema) {
    return types.find((type) => !type.pick && type.schemas.includes(schema))?.name;
  }

  function typeOf(reference, owner) {
    const schema = resolve(api, reference);
    return nameOf(schema) ?? expand(schema, owner);
  }

  function expand(schema, owner) {
    const constant = schema.const ?? schema["x-const"];
    if (schema.enum || constant !== undefined) {
      return (schema.enum ?? [constant]).map((value) => JSON.stringify(value)).join(" | ");
    }
    if (Array.isArray(schema.type)) {
      return schema.type.map((type) => expand({ ...schema, type }, owner)).join(" | ");
    }
    if (schema.oneOf && !schema.properties) {
      return schema.oneOf.map((alternative) => typeOf(alternative, owner)).join(" | ");
    }
    switch (schema.type ?? (schema.properties && "object")) {
      case "object":
        return schema.properties
          ? body({ schemas: [schema], isRequest: owner.isRequest, nullable: owner.nullable })
          : `Readonly<Record<string, ${typeOf({ ...schema.additionalProperties }, owner)}>>`;
      case "array": {
        const item = typeOf(schema.items ?? {}, owner);
        return /^(\w+|\{.*\})$/s.test(item) ? `readonly ${item}[]` : `readonly (${item})[]`;
      }
      case "integer":
        return "number";
      default:
        return schema.type ?? "unknown";
    }
  }

  const sorted = types.toSorted((a, b) => (a.name < b.name ? -1 : 1));
  return [HEADER, ...sorted.map(declare)].join("\n");
}

function listedTypes(api, table) {
  return ["responses", "requests"].flatMap((section) =>
    Object.entries(table[section] ?? {}).map(([name, entry]) => {
      const options = typeof entry === "string" ? { from: entry } : entry;
      const schemas = [options.from].flat().map((location) => locate(api, location));
      return { ...options, name, schemas, isRequest: section === "requests" };
    }),
  );
}

/** Names each other object and enum after its schema. It is a request if no response has it. */
function defaultTypes(api, listed, unexported) {
  const excluded = new Set([
    ...listed.flatMap(({ schemas }) => schemas),
    ...unexported.map((name) => locate(api, name)),
  ]);
  const schemasIn = (part) =>
    reachable(
      api,
      operations(api).map((one) => one[part]),
    );
  const [requests, responses] = [schemasIn("requestBody"), schemasIn("responses")];
  return Object.entries(api.components.schemas)
    .filter(([, schema]) => (schema.properties || schema.enum) && !excluded.has(schema))
    .map(([name, schema]) => {
      if (listed.some((type) => type.name === name)) {
        fail(`Another type is named ${name}. Rename the schema ${name}.`);
      }
      return { name, schemas: [schema], isRequest: requests.has(schema) && !responses.has(schema) };
    });
}
