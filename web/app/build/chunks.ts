import { readFileSync } from "node:fs";
import { basename } from "node:path";
import type { Rolldown } from "vite";

type Graph = Rolldown.ChunkingContext;

const CONVERSATION = "/timeline/TitledRoomPage.tsx";
const INBOX = "/app/InboxPane.tsx";
/** Modules that both a conversation and the inbox load right after their messages. */
const TOOLS = /\/(PinBar|MessageTools|DeliveryWarnings|MenuPopup)\.tsx$/;

/** Components that are not loaded with the rest of their feature: a first screen, or a large one. */
const STANDALONE =
  /\/(TitledRoomPage|AdminPage|PendingChecklist|CallLayer|QrSignInPage|RoomDetails|SearchResults|EmojiPicker)\.tsx$/;
/** Components that another feature's page shows as soon as it opens, and the parts of the editor. */
const HOSTS: Readonly<Record<string, string>> = {
  "NotificationSettings.tsx": "settings",
  "ScheduledMessages.tsx": "saved",
  "UserListActions.tsx": "users",
  "RichField.tsx": "RichField",
  "FormatToolbar.tsx": "RichField",
  "Floating.tsx": "toolkit",
};

/** What the features about accounts share. Most pages need several of them. */
const ACCOUNT = /\/features\/(emoji|integrations|notifications|signin|users)\//;
const OWN = /\/(app|packages\/(ui|chat))\/src\//;
const ICON = /\/lucide-react\/.*\/icons\//;
const RADIX = /\/@radix-ui\//;
const FEATURE = /\/(?:app|chat)\/src\/features\/(\w+)\//;
/** The folders that import no feature. `QrCode` is left out, because it needs a library. */
const TOOLKIT = /\/(?:app|ui)\/src\/(ui|requests|i18n|text|browser)\/(?!QrCode)/;

/** Whether a module belongs to the chat's main chunk, apart from that chunk's own imports. */
export function isInMainChunk(id: string, graph: Graph): boolean {
  if (graph.getModuleInfo(id)?.isEntry || TOOLS.test(id)) {
    return true;
  }
  // What the conversation shares with other lazy code would otherwise become many small chunks.
  const entries =
    OWN.test(id) || id.includes("@tanstack") || ICON.test(id) ? entriesOf(id, graph) : [];
  return entries.length > 1 && entries.some((entry) => entry.endsWith(CONVERSATION));
}

/**
 * Names the chunk of a module outside the main chunk, or returns null to leave it to the bundler.
 * The lazy components of a feature load together. Code that several pages use goes into one chunk
 * for each feature, so the chunks have no cycle, as the features have none.
 */
export function lazyChunkOf(id: string, graph: Graph): string | null {
  if (!OWN.test(id) && !id.includes("/node_modules/")) {
    return null;
  }
  const entries = entriesOf(id, graph);
  const pages = [...new Set(entries.map(pageOf))];
  if (pages.length <= 1) {
    return pages[0]?.includes("/") ? null : (pages[0] ?? null);
  }
  if (!OWN.test(id) && !ICON.test(id) && !RADIX.test(id)) {
    return null;
  }
  if (entries.some((entry) => entry.endsWith(INBOX))) {
    return "common"; // A first screen must load nothing that it does not use.
  }
  const feature = ACCOUNT.test(id) ? "account" : FEATURE.exec(id)?.[1];
  return TOOLKIT.test(id) || !OWN.test(id) ? "toolkit" : feature ? `${feature}-shared` : null;
}

/** Returns the name of an entry's group, or its path if it stands alone. */
function pageOf(entry: string): string {
  const feature = entry.endsWith(".tsx") && !STANDALONE.test(entry) && FEATURE.exec(entry)?.[1];
  return HOSTS[basename(entry)] ?? (feature || entry);
}

/** Returns the entry points that import a module statically, directly or not. */
function entriesOf(id: string, graph: Graph): string[] {
  const found = new Set(ICON.test(id) ? usersOfIcon(id, graph) : [id]);
  const entries = [];
  for (const next of found) {
    const { importers = [], dynamicImporters = [], isEntry } = graph.getModuleInfo(next) ?? {};
    importers.forEach((importer) => void found.add(importer));
    if (isEntry || dynamicImporters.length > 0) {
      entries.push(next);
    }
  }
  return entries;
}

/** The modules that import each icon file. It is read once, because the graph is then complete. */
let iconUsers: Map<string, string[]> | undefined;

/** Through the library's index file, every icon appears to be imported by every user of one. */
function usersOfIcon(id: string, graph: Graph): readonly string[] {
  const index = graph
    .getModuleInfo(id)
    ?.importers.find((path) => /\/lucide-react\.m?js$/.test(path));
  iconUsers ??= index === undefined ? undefined : findIconUsers(index, graph);
  return iconUsers?.get(basename(id)) ?? [];
}

function findIconUsers(index: string, graph: Graph): Map<string, string[]> {
  const files = new Map<string, string>();
  const exports = readFileSync(index, "utf8").matchAll(/\{([^}]+)\} from '.\/icons\/([^']+)'/g);
  for (const [, names = "", file = ""] of exports) {
    names.match(/(?<=as )\w+/g)?.forEach((name) => void files.set(name, file));
  }
  const users = new Map<string, string[]>();
  for (const user of graph.getModuleInfo(index)?.importers ?? []) {
    const names = /\{([^}]+)\} from "lucide-react"/.exec(readFileSync(user, "utf8"))?.[1];
    for (const name of names?.match(/\w+/g) ?? []) {
      const file = files.get(name) ?? "";
      users.set(file, [...(users.get(file) ?? []), user]);
    }
  }
  return users;
}
