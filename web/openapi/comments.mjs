import { camelCase } from "./schemas.mjs";

const WIDTH = 92;

/** Returns a function that formats a description of `api` as a documentation comment. */
export function createComments(api) {
  const fields = fieldNames(api);
  return (description) => {
    if (!description) {
      return "";
    }
    const lines = description
      .trim()
      .replace(/`(\w+)`/g, (code, name) => (fields.has(name) ? camelCase(code) : code))
      .replaceAll("*/", "*\\/")
      .replace(/(?<=\S)\n(?![-|\n]) */g, " ")
      .split("\n")
      .flatMap(wrap);
    return lines.length === 1
      ? `/** ${lines[0]} */\n`
      : `/**\n${lines.map((line) => ` * ${line}`.trimEnd()).join("\n")}\n */\n`;
  };
}

/** Returns the names of all fields, except those that are also values of an enum. */
function fieldNames(api) {
  const names = new Set();
  const values = new Set();
  JSON.stringify(api, (key, node) => {
    for (const name of key === "properties" ? Object.keys(node) : []) {
      names.add(name);
    }
    for (const value of key === "enum" ? node : []) {
      values.add(value);
    }
    return node;
  });
  return new Set([...names].filter((name) => !values.has(name)));
}

function wrap(paragraph) {
  return paragraph.match(new RegExp(`\\S.{0,${WIDTH - 1}}(?!\\S)|\\S+`, "g")) ?? [""];
}
