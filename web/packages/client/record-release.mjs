// Records the package's exports for a release: `node record-release.mjs 2`. `npm run typecheck`
// then checks later versions against the record. See server/src/test/resources/releases/README.md.
import { execFileSync } from "node:child_process";
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

/** The types that applications pass to the package. The package returns all other types. */
const INPUT_TYPES =
  /Options$|^New|Range$|Request$|Settings$|Store$|^Credentials$|^Registration$|^Locks$|^TokenSource$/;
/** Properties to omit because their type contains a class that only the package can construct. */
const OMITTED_PROPERTIES = { ClientOptions: "session" };
/** The parameter type of `liveEvents`. Only the package's own client implements it. */
const HOST = /^(?:export )?interface Host \{[^}]*\}/m;
const PRIVATE = /^ +(#private|private .*);\n/gm;

const folder = join(
  import.meta.dirname,
  "../../../server/src/test/resources/releases",
  process.argv[2] ?? "",
);
const emitted = mkdtempSync(join(tmpdir(), "kodama-types-"));
const options = ["--emitDeclarationOnly", "--declarationMap", "false", "--removeComments"];
execFileSync(
  "npx",
  ["tsc", "-p", "tsconfig.build.json", "--stripInternal", "--outDir", emitted, ...options],
  { cwd: import.meta.dirname, stdio: "inherit" },
);
const read = (module) => readFileSync(join(emitted, `${module}.d.ts`), "utf8");

const index = read("index");
const modulesOf = (pattern) => [...index.matchAll(pattern)].map((found) => found[1]);
const typeModules = modulesOf(/\* from "\.\/(.*)\.js"/g);
// `KodamaApi` and `AdminApi` inherit methods from classes that the package does not export.
const baseModules = readdirSync(emitted, { recursive: true })
  .filter((file) => /(api-base|methods)\.d\.ts$/.test(file))
  .map((file) => file.replace(".d.ts", ""))
  .sort();
const modules = [...modulesOf(/from "\.\/(.*)\.js"/g), ...baseModules];
const namedExports = new Set(index.replace(/ from ".*"/g, "").match(/\w+/g));
const declarations = modules.map((module) =>
  hideConstructors(module, read(module).replace(PRIVATE, ""))
    .replace(/^(import .*|export type \{.*\} from .*)\n/gm, "")
    .replace(/class ApiBase \{\n/, "$&    protected constructor(...own: any[]);\n")
    .replace(HOST, 'type Host = import("@kodama/client").KodamaClient;')
    .replace(
      /^export (?=(?:declare )?(?:abstract )?(?:interface|type|class|const|function) (\w+))/gm,
      (word, name) => (typeModules.includes(module) || namedExports.has(name) ? word : ""),
    ),
);
rmSync(emitted, { recursive: true });
const text = [...index.matchAll(/\btype (\w+)/g)].reduce(
  // A class that is exported only as a type must not be recorded as a value.
  (all, [, name]) =>
    all.replace(
      `export declare class ${name} `,
      `export type { ${name} };\ndeclare class ${name} `,
    ),
  declarations.join("\n"),
);
writeFileSync(
  join(folder, "typescript-client.d.ts"),
  `// Everything that @kodama/client exported. Not exported are the declarations that others need.\n${text}\nexport {};\n`,
);

const types = [...text.matchAll(/^export (?:interface|type) (\w+)(<T>)?/gm)]
  .map(([, name, generic]) => ({ name, of: generic === undefined ? "" : "<unknown>" }))
  .sort((a, b) => (a.name < b.name ? -1 : 1));
const members = (version, some) =>
  some
    .map(({ name, of }) => {
      const type = `${version}.${name}${of}`;
      return `  ${name}: ${name in OMITTED_PROPERTIES ? `Omit<${type}, "${OMITTED_PROPERTIES[name]}">` : type};\n`;
    })
    .join("");
const written = types.filter(({ name }) => INPUT_TYPES.test(name));
const given = types.filter(({ name }) => !INPUT_TYPES.test(name));
writeFileSync(
  join(folder, "typescript-client.test-d.ts"),
  `// Compiles as long as programs may use today's package as if it were that of this release.
import * as today from "@kodama/client";
import type * as then from "./typescript-client.js";

export const values: typeof then = today;

export const given = (values: {
${members("today", given)}}): {
${members("then", given)}} => values;

export const written = (values: {
${members("then", written)}}): {
${members("today", written)}} => values;
`,
);

/** Marks internal constructors as private. Otherwise they would appear to take no parameters. */
function hideConstructors(module, text) {
  const source = readFileSync(join(import.meta.dirname, "src", `${module}.ts`), "utf8");
  return source
    .split(/(?=^export class )/m)
    .filter((part) => part.startsWith("export class "))
    .filter((part) => /@internal \*\/\s+constructor|private constructor/.test(part))
    .map((part) => /^export class (\w+)/.exec(part)[1])
    .reduce(
      (all, name) =>
        all.replace(
          new RegExp(`(class ${name} .*\\{\n)`),
          "$1    private constructor(...own: any[]);\n",
        ),
      text,
    );
}
