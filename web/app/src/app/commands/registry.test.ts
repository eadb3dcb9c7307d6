import { existsSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { type Chat, type ChatState, createChatStore } from "@kodama/chat";
import { type CommandContext, isAvailable } from "@kodama/chat/commands";
import { member, room, SELF } from "@kodama/chat/testing";
import { pathOf, type Route } from "@kodama/ui/browser";
import { type PlainKey, translator } from "@kodama/ui/i18n";
import { expect, test, vi } from "vitest";
import { matchCommands } from "../../commands/matchCommands";
import { adminDestinations } from "../../features/admin/sections";
import { loadRegistry } from "./registry";

vi.mock("../../commands/reveal");

const [en, ja] = [translator("en"), translator("ja")];

async function registryOf(self: Partial<ChatState["self"]>) {
  const chat = { store: createChatStore({ ...member(SELF), ...self }), client: {} } as Chat;
  const navigate = vi.fn<(route: Route) => void>();
  const load = () => loadRegistry(chat);
  const context: CommandContext = {
    chat,
    t: en,
    room: room(),
    load,
    navigate,
    showDialog: vi.fn(),
  };
  const commands = (await load()).filter((command) => isAvailable(command, context));
  const find = (query: string) =>
    matchCommands(commands, query, [ja, en]).map(({ command }) => command);
  /** Returns the paths that the matches of a title lead to. */
  const pathsOf = (title: PlainKey) => {
    navigate.mockClear();
    for (const command of find(en(title)).filter((found) => found.title(en) === en(title))) {
      void command.run(context, "");
    }
    return navigate.mock.calls.map(([route]) => pathOf(route));
  };
  return { commands, find, pathsOf };
}

test.each([
  ["settings", "Settings"],
  ["設定", "Settings"],
  ["setings", "Settings"],
  ["invite", "Invite people"],
  ["dark", "Dark"],
  ["drak", "Dark"],
  ["だーく", "Dark"],
  ["appearance dark", "Dark"],
  ["new channel", "New channel"],
  ["new chanel", "New channel"],
  ["/remind", "Set reminder"],
  ["job title", "Job title"],
  ["department", "Department"],
  ["mark all as read", "Mark all as read"],
  ["notes to self", "Notes to self"],
  ["2fa", "Two-factor authentication"],
])("%s finds %s first", async (query, title) => {
  expect((await registryOf({ admin: true })).find(query)[0]?.title(en)).toBe(title);
});

test.each(["ken", "quarterly report"])("%s finds no command", async (query) => {
  expect((await registryOf({ admin: true })).find(query)).toEqual([]);
});

/** The title of each page's command. Links, the share target and the setup lead to the others. */
const PAGES: Record<Route["page"], PlainKey | null> = {
  inbox: "inbox.title",
  later: "saved.title",
  people: "footer.people",
  search: "switcher.search",
  settings: "settings.title",
  manage: "admin.title",
  home: null,
  room: null,
  direct: null,
  start: null,
  share: null,
  invite: null,
  reset: null,
  authorize: null,
  company: null,
  register: null,
  forgotten: null,
  qr: null,
};

test("reaches every page, and every tab and setting of Administration", async () => {
  const { pathsOf } = await registryOf({ admin: true });
  for (const [page, title] of Object.entries(PAGES)) {
    if (title) {
      expect(pathsOf(title)).toContain(`/${page}`);
    }
  }
  for (const { title, route } of adminDestinations()) {
    expect(pathsOf(title)).toContain(pathOf(route));
  }
});

/** Returns the source of some modules and of the components of features that they import. */
function sourcesOf(paths: readonly string[], seen = new Set<string>()): string[] {
  return paths.flatMap((path) => {
    const file = `${path}.tsx`;
    if (seen.has(file) || !file.includes("/features/") || !existsSync(file)) {
      return [];
    }
    seen.add(file);
    const code = readFileSync(file, "utf8");
    const imports = [...code.matchAll(/from "(\.[^"]+)"/g)];
    return [
      code,
      ...sourcesOf(
        imports.map(([, to = ""]) => join(dirname(file), to)),
        seen,
      ),
    ];
  });
}

test("reaches every personal setting", async () => {
  const { commands } = await registryOf({});
  const row =
    /(?:<(?:Setting|SegmentedControl)\b[^=]*?\blabel=|<LinkRow .*?}>|<h3 className="mb-1 [^>]*>)\{t\("([\w.]+)"\)/g;
  const pages = ["settings/SettingsPage", "notifications/NotificationSettings"];
  const labels = sourcesOf(pages.map((page) => join(import.meta.dirname, "../../features", page)))
    .flatMap((code) => [...code.matchAll(row)])
    .map(([, key]) => key as PlainKey);
  const titles = commands.map(({ title }) => title(en));
  expect(labels.length).toBeGreaterThan(20);
  // The days appear below the quiet hours, once those are on.
  expect([...new Set(labels)].filter((key) => !titles.includes(en(key))).sort()).toEqual([
    "notify.quiet.days",
  ]);
});

test("offers only what the user's role permits", async () => {
  const guest = await registryOf({ guest: true });
  expect(["new channel", "invite people", "audit log"].flatMap(guest.find)).toEqual([]);
  const manager = await registryOf({ userManager: true });
  expect(manager.pathsOf("section.users")).toEqual(["/manage/users"]);
  expect(manager.find("audit log")).toEqual([]);
});
