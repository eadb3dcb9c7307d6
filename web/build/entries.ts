import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import type { Plugin } from "vite";

const PACKAGES = join(import.meta.dirname, "../packages");
const PRIVATE_PACKAGE = /^@kodama\/(ui|chat)(\/.+)?$/;
const IMPORT = /^(import|export) \{([^}]+)\} from "(@kodama\/(?:ui|chat)\b[^"]*)";/gm;
const REEXPORT = /^export \{([^}]+)\} from "([^"]+)";/gm;

/** Returns the file of an entry of `@kodama/ui` or `@kodama/chat`, or undefined for another import. */
export function entryFile(specifier: string): string | undefined {
  const [, name, subpath = ""] = PRIVATE_PACKAGE.exec(specifier) ?? [];
  if (name === undefined) {
    return undefined;
  }
  const { exports } = JSON.parse(readFileSync(join(PACKAGES, name, "package.json"), "utf8"));
  if (!(`.${subpath}` in exports)) {
    throw new Error(`${specifier} is not among the exports of @kodama/${name}.`);
  }
  return join(PACKAGES, name, exports[`.${subpath}`]);
}

/** Parses the text between the braces of an import or export, and leaves out the types. */
function namesIn(list: string): { readonly name: string; readonly alias: string }[] {
  return list
    .split(",")
    .map((item) => item.trim())
    .filter((item) => item !== "" && !item.startsWith("type "))
    .map((item) => {
      const [name = "", alias = name] = item.split(" as ");
      return { name, alias };
    });
}

/** Replaces each import from an entry's `index.ts` with imports from the modules that it exports. */
export function withDirectImports(code: string): string {
  return code.replace(IMPORT, (statement, keyword: string, list: string, specifier: string) => {
    const entry = entryFile(specifier);
    if (!entry?.endsWith("index.ts")) {
      return statement;
    }
    const exported = [...readFileSync(entry, "utf8").matchAll(REEXPORT)].flatMap(
      ([, names = "", path = ""]) => namesIn(names).map((item) => ({ ...item, path })),
    );
    const statements = namesIn(list).map(({ name, alias }) => {
      const origin = exported.find((item) => item.alias === name);
      if (!origin) {
        throw new Error(`${specifier} does not export ${name}. Add it to ${entry}.`);
      }
      const file = JSON.stringify(join(dirname(entry), origin.path));
      return `${keyword} { ${origin.name} as ${alias} } from ${file};`;
    });
    // The line breaks stay, so that stack traces have the line numbers of the source.
    return statements.join("") + statement.replace(/.+/g, "");
  });
}

/**
 * Keeps the entries out of the module graph. Otherwise the importer of one name would depend on all
 * modules of that entry, and their code and texts would load with it.
 */
export function directImports(): Plugin {
  return {
    name: "kodama-direct-imports",
    enforce: "pre",
    transform: {
      filter: { id: /\.tsx?$/, code: /"@kodama\/(ui|chat)/ },
      handler: (code) => ({ code: withDirectImports(code), map: null }),
    },
  };
}
