import { readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";

type Dependencies = Readonly<Record<string, readonly string[]>>;

const SOURCE = import.meta.dirname;
const MAX_FILES_PER_FOLDER = 40;

/** The shared folders, each with the shared folders that it may import. None may import a feature. */
const SHARED: Dependencies = {
  browser: [],
  text: [],
  i18n: ["browser"],
  theme: ["browser"],
  ui: ["browser", "i18n", "text"],
  markdown: ["i18n", "requests", "text", "ui"],
  requests: ["i18n", "ui"],
  chat: ["browser", "i18n", "requests", "text", "ui"],
  content: ["chat", "i18n", "markdown"],
};

/** The features, each with the features that it may import. A feature may import every shared folder. */
const FEATURES: Dependencies = {
  admin: [
    "compliance",
    "emoji",
    "importexport",
    "integrations",
    "invitations",
    "notifications",
    "signin",
    "users",
  ],
  agents: [],
  attachments: ["drafts"],
  blocks: ["attachments", "channels", "integrations"],
  calls: ["messages", "notifications"],
  channels: [],
  compliance: [],
  composer: [
    "attachments",
    "channels",
    "drafts",
    "emoji",
    "integrations",
    "messages",
    "moderation",
    "scheduled",
    "users",
  ],
  drafts: [],
  emoji: [],
  importexport: [],
  inbox: ["composer", "drafts", "messages", "rooms", "timeline"],
  integrations: [],
  invitations: [],
  mcp: ["integrations", "signin"],

  messages: ["drafts", "emoji", "integrations", "moderation", "notifications", "users"],
  moderation: ["users"],
  notifications: ["users"],
  offline: ["inbox"],
  rooms: [
    "attachments",
    "calls",
    "channels",
    "compliance",
    "drafts",
    "integrations",
    "messages",
    "moderation",
    "notifications",
    "users",
  ],
  saved: ["messages"],
  scheduled: ["drafts", "messages"],
  search: ["integrations", "messages", "users"],
  settings: ["attachments", "compliance", "emoji", "mcp", "moderation", "signin", "users"],
  signin: [],
  threads: ["agents", "composer", "integrations", "messages", "timeline"],
  timeline: [
    "agents",
    "attachments",
    "blocks",
    "calls",
    "composer",
    "integrations",
    "messages",
    "rooms",
    "search",
    "users",
    "views",
  ],
  users: [],
  views: ["blocks"],
};

/** The language list and the key types that are generated from the catalogs. */
const LOCALE_DATA = /\/(locales\/languages\.json|generated\/keys)$/;

const files = readdirSync(SOURCE, { recursive: true, encoding: "utf8" }).filter(
  (file) => /\.tsx?$/.test(file) && !/\.test\./.test(file),
);

const imports = files.flatMap((file) =>
  [...readFileSync(join(SOURCE, file), "utf8").matchAll(/(?:from |import ?\(?)"(\.[^"]+)"/g)].map(
    ([, path = ""]) => ({ file, target: join(dirname(file), path) }),
  ),
);

/** Returns the feature or shared folder of a file. The entry scripts at the root count as `app`. */
function moduleOf(file: string): string {
  const [folder = ".", feature = ""] = dirname(file).split("/");
  if (folder === "features") {
    return feature;
  }
  return folder === "." ? "app" : folder;
}

function mayImport(file: string, target: string): boolean {
  const [from, to] = [moduleOf(file), moduleOf(target)];
  return (
    from === to ||
    from === "app" ||
    (from in FEATURES && to in SHARED) ||
    (FEATURES[from] ?? SHARED[from] ?? []).includes(to) ||
    LOCALE_DATA.test(target)
  );
}

/** Returns the modules that are on a dependency cycle or depend on one. */
function cyclic(dependencies: Dependencies): string[] {
  const entries = Object.entries(dependencies);
  const rest = entries.filter(([, uses]) => uses.some((name) => name in dependencies));
  return rest.length < entries.length
    ? cyclic(Object.fromEntries(rest))
    : Object.keys(dependencies);
}

test("every folder imports only from allowed folders", () => {
  const wrong = imports
    .filter(({ file, target }) => !mayImport(file, target))
    .map(({ file, target }) => `${file} uses ${target}`);

  expect(files.length).toBeGreaterThan(50);
  expect(wrong).toEqual([]);
});

test("every feature is declared", () => {
  const folders = new Set(files.filter((file) => file.startsWith("features/")).map(moduleOf));
  expect([...folders].sort()).toEqual(Object.keys(FEATURES).sort());
});

test("the declared dependencies have no cycle", () => {
  expect(cyclic({ a: ["b"], b: ["a"], c: [] })).toEqual(["a", "b"]);
  expect(cyclic({ ...SHARED, ...FEATURES })).toEqual([]);
});

test("every declared dependency between features is used", () => {
  const used = new Set(
    imports.map(({ file, target }) => `${moduleOf(file)} -> ${moduleOf(target)}`),
  );
  const declared = Object.entries(FEATURES).flatMap(([from, uses]) =>
    uses.map((to) => `${from} -> ${to}`),
  );
  expect(declared.filter((dependency) => !used.has(dependency))).toEqual([]);
});

test("no folder has more than 40 source files", () => {
  const folders = files.map((file) => dirname(file));
  const sizeOf = (folder: string) => folders.filter((other) => other === folder).length;
  expect([...new Set(folders)].filter((folder) => sizeOf(folder) > MAX_FILES_PER_FOLDER)).toEqual(
    [],
  );
});
