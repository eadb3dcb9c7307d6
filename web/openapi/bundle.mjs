// Joins the files of docs/openapi into one description. It joins text instead of parsed values, so
// the result keeps the formatting and the YAML anchors of its sources.
import { parse } from "yaml";

const INDEX = "index.yaml";
const HEADER = "# Generated from docs/openapi by `npm run generate --prefix web`. Do not edit.\n";
const COMPONENTS = ["securitySchemes", "parameters", "headers", "responses", "schemas", "examples"];

/**
 * Returns the text of the bundled description.
 *
 * @param {Record<string, string>} sources the text of each file, by name
 */
export function bundle(sources) {
  const files = orderedFiles(sources);
  const documents = files.map((file) => [file, parseFile(file, sources[file])]);
  const defined = definitions(documents);
  checkReferences(sources, defined);

  const text = join(files.map((file) => sources[file]));
  const bundled = definitions([[INDEX, parse(text)]]);
  for (const [name, file] of defined) {
    if (!bundled.has(name)) {
      fail(file, "Write each section as a block that is indented by two spaces.");
    }
  }
  return text;
}

/** Joins the texts of the index and the other files, section by section. */
function join(texts) {
  const components = texts.map((text) => block(text, "components:"));
  return [
    HEADER,
    texts[0].split(/^(?:#.*\n)*x-files:/m)[0],
    "paths:\n",
    ...texts.map((text) => block(text, "paths:")),
    "\ncomponents:\n",
    ...COMPONENTS.map((kind) => {
      const entries = components.map((text) => block(text, `  ${kind}:`)).join("");
      return entries && `  ${kind}:\n${entries}`;
    }),
  ].join("");
}

/** Returns the files that the index lists, followed by all others in alphabetical order. */
function orderedFiles(sources) {
  const listed = parseFile(INDEX, sources[INDEX])["x-files"];
  for (const file of listed) {
    if (!(file in sources)) {
      fail(INDEX, `x-files lists ${file}, which does not exist.`);
    }
  }
  return [...new Set([INDEX, ...listed, ...Object.keys(sources).sort()])];
}

function parseFile(file, text) {
  try {
    return parse(text, { merge: true }) ?? {};
  } catch (error) {
    return fail(file, error.message);
  }
}

/** Maps the JSON pointer of each path and component to the file that defines it. */
function definitions(documents) {
  const files = new Map();
  for (const [file, { paths, components, ...others }] of documents) {
    const unknown = [
      ...(file === INDEX ? [] : Object.keys(others)),
      ...Object.keys(components ?? {}).filter((kind) => !COMPONENTS.includes(kind)),
    ];
    if (unknown.length > 0) {
      fail(file, `Unknown section ${unknown[0]}. Use paths, or components with ${COMPONENTS}.`);
    }
    const names = Object.entries(components ?? {}).flatMap(([kind, entries]) =>
      Object.keys(entries ?? {}).map((name) => `#/components/${kind}/${name}`),
    );
    for (const name of [...Object.keys(paths ?? {}), ...names]) {
      if (files.has(name)) {
        fail(file, `${name} is already defined in ${files.get(name)}.`);
      }
      files.set(name, file);
    }
  }
  return files;
}

function checkReferences(sources, defined) {
  for (const [file, text] of Object.entries(sources)) {
    for (const [reference] of text.matchAll(/#\/components\/\w+\/\w+/g)) {
      if (!defined.has(reference)) {
        fail(file, `No file defines ${reference}.`);
      }
    }
  }
}

/** Returns the lines that are indented below a heading, or nothing if the text lacks it. */
function block(text, heading) {
  const indentation = heading.search(/\S/) + 1;
  const lines = new RegExp(`^${heading} *\\n((?:(?: {${indentation}}.*| *#.*| *)(?:\\n|$))*)`, "m");
  const body = lines.exec(text)?.[1].trimEnd();
  return body ? `${body}\n` : "";
}

function fail(file, message) {
  throw new Error(`docs/openapi/${file}: ${message}`);
}
