import { Chat, type ChatPlugin } from "@kodama/chat";
import { uploadsPlugin } from "@kodama/chat/attachments";
import { draftsOf, draftsPlugin } from "@kodama/chat/drafts";
import { ephemeralPlugin } from "@kodama/chat/integrations";
import { translationsPlugin } from "@kodama/chat/translations";
import type { Self, TokenSession } from "@kodama/client";
import { clearStorage, readStorage, storageKeys, writeStorage } from "@kodama/ui/browser";

const widgetDraftPrefix = ({ client }: Chat) => `kodama.widget.${client.userId}.`;

const tabStoragePlugin: ChatPlugin = {
  /** Migrates the drafts that the widget of 0.4.0 stored. */
  start(chat) {
    const prefix = widgetDraftPrefix(chat);
    for (const key of storageKeys(prefix, "sessionStorage")) {
      draftsOf(chat).append(key.slice(prefix.length), readStorage(key, "sessionStorage") ?? "");
      writeStorage(key, null, "sessionStorage");
    }
    return [];
  },
  signOut(chat) {
    clearStorage(widgetDraftPrefix(chat), "sessionStorage");
    clearStorage(`kodama.bots.input.${chat.client.userId}.`, "sessionStorage");
  },
};

export const PLUGINS = [
  draftsPlugin,
  ephemeralPlugin,
  translationsPlugin,
  uploadsPlugin,
  tabStoragePlugin,
];

export function createChat(session: TokenSession, hasThreads: boolean): Chat {
  // Without `calls`, so that the server does not count on this page to ring.
  return new Chat(session, session.user as Self, undefined, PLUGINS, {
    features: ["state", "focus", "ephemeral"],
    inlinesReplies: !hasThreads,
  });
}
