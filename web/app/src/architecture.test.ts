import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { entryFile } from "../../build/entries.ts";
import { SOURCES } from "../test/sources";

type Dependencies = Readonly<Record<string, readonly string[]>>;

const MAX_FILES_PER_FOLDER = 40;

/** The folders that connect the features, and may import everything. */
const COMPOSITION = [".", "conversation", "embedded", "public"];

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
  commands: ["browser", "chat", "i18n", "text", "ui"],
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
  agents: ["attachments"],
  attachments: ["drafts", "model", "voice"],
  blocks: ["attachments", "channels", "integrations"],
  calls: ["messages", "notifications"],
  channels: [],
  compliance: [],
  composer: [
    "attachments",
    "channels",
    "drafts",
    "input",
    "integrations",
    "messages",
    "moderation",
    "scheduled",
    "tasks",
    "users",
    "voice",
  ],
  drafts: [],
  emoji: [],
  importexport: ["invitations", "users"],
  inbox: ["drafts", "listdetail", "messages", "notifications", "rooms", "tasks"],
  input: ["channels", "drafts", "emoji", "integrations", "users"],
  integrations: [],
  invitations: [],
  listdetail: ["composer", "tasks"],
  mcp: ["integrations", "signin"],

  messages: [
    "drafts",
    "emoji",
    "input",
    "integrations",
    "moderation",
    "tasks",
    "translations",
    "users",
  ],
  model: [],
  moderation: ["users"],
  notes: ["attachments", "composer", "drafts", "input", "messages"],
  notifications: ["users"],
  offline: ["attachments", "drafts", "tasks"],
  rooms: [
    "attachments",
    "calls",
    "channels",
    "compliance",
    "drafts",
    "integrations",
    "messages",
    "model",
    "moderation",
    "notifications",
    "scheduled",
    "tasks",
    "translations",
    "users",
  ],
  saved: ["channels", "listdetail", "messages", "scheduled", "tasks"],
  scheduled: ["input", "messages"],
  search: ["attachments", "integrations", "listdetail", "messages", "users"],
  settings: ["attachments", "compliance", "emoji", "mcp", "moderation", "signin", "users"],
  signin: [],
  summaries: ["messages", "model"],
  tasks: [],
  threads: ["agents", "composer", "integrations", "messages", "summaries", "timeline"],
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
    "summaries",
    "tasks",
    "translations",
    "users",
    "views",
  ],
  translations: ["model"],
  users: [],
  views: ["blocks"],
  voice: ["calls"],
};

/** The language list and the key types that are generated from the catalogs. */
const LOCALE_DATA = /\/(locales\/languages\.json|generated\/keys)$/;

const files = SOURCES.map(({ file }) => file);

/** A folder counts as one module, whether its files are in the web app or in a package. */
const imports = SOURCES.flatMap(({ file, code }) =>
  [...code.matchAll(/(?:from |import ?\(?)"((?:\.|@kodama\/(?:ui|chat))[^"]*)"/g)].map(
    ([, path = ""]) => ({
      file,
      target: entryFile(path)?.replace(/.*\/src\//, "") ?? join(dirname(file), path),
    }),
  ),
);

/** Returns the feature or shared folder of a file. */
function moduleOf(file: string): string {
  const [folder = ".", feature = ""] = dirname(file).split("/");
  if (folder === "features") {
    return feature;
  }
  return COMPOSITION.includes(folder) ? "app" : folder;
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
  const folders = SOURCES.map(({ file, workspace }) => `${workspace}/${dirname(file)}`);
  const sizeOf = (folder: string) => folders.filter((other) => other === folder).length;
  expect([...new Set(folders)].filter((folder) => sizeOf(folder) > MAX_FILES_PER_FOLDER)).toEqual(
    [],
  );
});

test("`public` loads `embedded`, which imports nothing from it", () => {
  const wrong = imports.filter(
    ({ file, target }) => file.startsWith("embedded/") && /^(public\/|index)/.test(target),
  );
  expect(wrong).toEqual([]);
});

test("the packages leave the page's URL, history and title alone", () => {
  const page =
    /\bhistory\.(pushState|replaceState|back|go)\(|document\.title|location\.(pathname|hash|assign)/;
  const wrong = SOURCES.filter(({ workspace, code }) => workspace !== "app" && page.test(code));
  expect(wrong.map(({ file }) => file)).toEqual([]);
});
