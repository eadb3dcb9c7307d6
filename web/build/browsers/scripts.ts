import { readFileSync } from "node:fs";
import type { Identifier } from "@mdn/browser-compat-data";
import { API, type Project } from "typescript/sync";
import { browsersWithout, compatData, type Violation } from "./support.ts";

const STANDARD_LIBRARY = /[\\/]lib\.[\w.]+\.d\.ts$/;
/** A name with its receiver, unless `?.` follows it, which tests for the feature. */
const NAME = /(?<=(\w+)\??\.|)\b[A-Za-z]\w*\b(?!\?\.)/g;
const EVENT = /addEventListener\(\s*"(\w+)"/g;

let known: Map<string, readonly string[]> | undefined;

/** Maps every API, such as `Set.union` or `Highlight`, to the supported browsers that lack it. */
function apis(): ReadonlyMap<string, readonly string[]> {
  if (!known) {
    const { api, javascript } = compatData();
    const builtins = javascript["builtins"];
    known = new Map();
    for (const [owner, members] of Object.entries({ ...builtins?.["Intl"], ...builtins, ...api })) {
      const lacking = browsersWithout(members as Identifier);
      known.set(owner, lacking);
      for (const [name, member] of Object.entries(members)) {
        // A missing type is reported where the code names or obtains it, not at each member.
        const others = browsersWithout(member as Identifier).filter(
          (one) => !lacking.includes(one),
        );
        known.set(`${owner}.${name}`, others);
      }
    }
  }
  return known;
}

/** Checks the first of these features that MDN lists. */
function check(file: string, candidates: readonly string[]): Violation[] {
  const feature = candidates.find((name) => apis().has(name)) ?? "";
  const browsers = apis().get(feature) ?? [];
  return browsers.length > 0 ? [{ feature: feature.replace("_static", ""), file, browsers }] : [];
}

/**
 * Finds unsupported APIs in the files of a TypeScript project. The type checker resolves each name,
 * so `URLSearchParams.size` is reported and `Map.size` is not.
 */
export function checkSources(tsconfig: string, files: readonly string[]): Violation[] {
  const suspects = new Set(
    [...apis()].flatMap(([name, lacking]) =>
      lacking.length > 0 ? name.replace(/^\w+\.|_static$/g, "") : [],
    ),
  );
  const compiler = new API();
  try {
    const [project] = compiler.createSnapshot({ openProjects: [tsconfig] }).getProjects();
    if (!project) {
      throw new Error(`TypeScript cannot open ${tsconfig}.`);
    }
    const subtypes = subtypesOf(project);
    return files.flatMap((file) => {
      const source = readFileSync(file, "utf8");
      const uses = [...source.matchAll(NAME)].filter(([name]) => suspects.has(name));
      const symbols =
        uses.length === 0
          ? []
          : project.checker.getSymbolAtPosition(
              file,
              uses.map(({ index }) => index),
            );
      const names = uses.flatMap(([name, receiver], index) => {
        const symbol = symbols[index];
        if (
          symbol?.name !== name ||
          !symbol.declarations.some(({ path }) => STANDARD_LIBRARY.test(path))
        ) {
          return [];
        }
        const type = symbol.getParent()?.name;
        // MDN lists the members of a mixin, such as `NavigatorBadge`, under the types that use it.
        const owners = type
          ? [
              type.replace(/^Readonly|(?<=.)(Constructor|Object)$/, ""),
              ...(subtypes.get(type) ?? []),
            ]
          : ["Window"];
        const isGlobal = owners.includes("Window");
        return check(file, [
          `${receiver}.${name}_static`,
          ...owners.map((owner) => `${owner}.${name}`),
          ...(isGlobal ? [name] : []),
        ]);
      });
      const events = [...source.matchAll(EVENT)].flatMap(([, name]) =>
        check(
          file,
          ["Window", "Element", "Document"].map((owner) => `${owner}.${name}_event`),
        ),
      );
      return [...names, ...events];
    });
  } finally {
    compiler.close();
  }
}

/** Maps each interface of the standard library to the interfaces that extend it. */
function subtypesOf({ program }: Project): ReadonlyMap<string, readonly string[]> {
  const subtypes = new Map<string, string[]>();
  for (const file of program.getSourceFileNames().filter((name) => STANDARD_LIBRARY.test(name))) {
    for (const [, name = "", bases = ""] of readFileSync(file, "utf8").matchAll(
      /^interface (\w+) extends (.+) \{/gm,
    )) {
      for (const base of bases.split(", ")) {
        subtypes.set(base, [...(subtypes.get(base) ?? []), name]);
      }
    }
  }
  return subtypes;
}

/** Dependencies have no types, so this finds only static calls, such as `Object.groupBy()`. */
export function checkDependency(file: string, code: string): Violation[] {
  return [...code.matchAll(/(?<![\w$.])[A-Z]\w+\.\w+(?=\()/g)].flatMap(([name]) =>
    check(file, [`${name}_static`, name]),
  );
}
