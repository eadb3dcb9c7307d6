// Compares the package's public names with each release's react.txt. `KODAMA_RELEASE_WRITE=5` first
// writes that of release 5. See server/src/test/resources/releases/README.md.
import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { env } from "node:process";
import { expect, test } from "vitest";

const SOURCES = join(import.meta.dirname, "../src");
const RELEASES = join(import.meta.dirname, "../../../../server/src/test/resources/releases");
const REQUIRED_PROP = /^member \w+Props\.\w+$/;

const listOf = (release: string) => join(RELEASES, release, "react.txt");
const read = (source: string) => readFileSync(join(SOURCES, source), "utf8");
const findAll = (text: string, pattern: RegExp) =>
  [...text.matchAll(pattern)].map(([, name = ""]) => name);

/** Lists the exports, the members of exported interfaces, the theme variables and the root classes. */
function publicNames(): string[] {
  const index = read("index.ts");
  const exported = findAll(index, /^export \{([^}]*)\}/gm).flatMap((names) =>
    findAll(names, /((?:type )?\w+)/g),
  );
  const modules = findAll(index, /from "(.*)\.js"/g)
    .flatMap((module) => [`${module}.ts`, `${module}.tsx`])
    .filter((file) => existsSync(join(SOURCES, file)))
    .map(read)
    .join("\n");
  const members = [...modules.matchAll(/^export interface (\w+) \{$(.*?)^\}/gms)]
    .filter(([, type]) => exported.includes(`type ${type}`))
    .flatMap(([, type, body = ""]) =>
      findAll(body, /^ {2}(?:readonly )?(\w+\??)[:(]/gm).map((name) => `member ${type}.${name}`),
    );
  const names = [
    ...exported.map((name) => `export ${name}`),
    ...members,
    ...findAll(read("styles.css"), /var\(\s*(--kodama-[\w-]+)/g).map((name) => `variable ${name}`),
    ...findAll(modules, /`kodama (kodama-[\w-]+)/g).map((name) => `class ${name}`),
  ];
  return [...new Set(names)].sort();
}

const current = publicNames();
const { KODAMA_RELEASE_WRITE: written } = env;
if (written) {
  writeFileSync(listOf(written), `${current.join("\n")}\n`);
}
const releases = readdirSync(RELEASES).filter((release) => existsSync(listOf(release)));

test.each(releases)("keeps the public names of release %s, and requires no new prop", (release) => {
  const recorded = readFileSync(listOf(release), "utf8").trim().split("\n");
  // A required prop may become optional.
  const isKept = (name: string) =>
    current.includes(name) || (REQUIRED_PROP.test(name) && current.includes(`${name}?`));
  const isReleasedType = (name: string) =>
    recorded.some((other) => other.startsWith(name.replace(/\w+$/, "")));

  expect(recorded.filter((name) => !isKept(name))).toEqual([]);
  expect(
    current.filter(
      (name) => REQUIRED_PROP.test(name) && isReleasedType(name) && !recorded.includes(name),
    ),
  ).toEqual([]);
});
