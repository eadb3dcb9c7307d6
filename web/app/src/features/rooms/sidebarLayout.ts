import { type Chat, type ChatPlugin, fetchState, perChat, useChat } from "@kodama/chat";
import type { SidebarLayout } from "@kodama/client";
import { clearStorage, readStorage, writeStorage } from "@kodama/ui/browser";
import { createStore, useStore } from "zustand";

const PREFIX = "kodama.sidebar.";
export const EMPTY_LAYOUT: SidebarLayout = { rev: 0, sections: [], favorites: [] };

const storageKey = (chat: Chat): string => PREFIX + chat.store.getState().self.userId;

/** The user's favorites and sections. The browser keeps a copy, so that rooms do not move at start-up. */
export const layoutOf = perChat((chat) =>
  createStore<SidebarLayout>(() => {
    try {
      return { ...EMPTY_LAYOUT, ...JSON.parse(readStorage(storageKey(chat)) ?? "{}") };
    } catch {
      return EMPTY_LAYOUT;
    }
  }),
);

/** A list of words that is stored only in this browser, until the user signs out. */
function storedList(name: string, initial: string) {
  return perChat((chat) => {
    const key = `${storageKey(chat)}.${name}`;
    const store = createStore<readonly string[]>(() =>
      (readStorage(key) ?? initial).split(" ").filter(Boolean),
    );
    store.subscribe((list) => writeStorage(key, list.join(" ")));
    return store;
  });
}

/** The collapsed default sections. The layout has that state for the user's own sections. */
export const collapsedOf = storedList("collapsed", "quiet");

/** The active filters of the room list. The only one is `unread`. */
export const filtersOf = storedList("filters", "");

/** The IDs of the rooms that the user opened last, newest first. */
export const visitedOf = storedList("visited", "");

export function useSidebarLayout(): SidebarLayout {
  return useStore(layoutOf(useChat()));
}

export const sidebarPlugin: ChatPlugin = {
  start(chat) {
    const layout = layoutOf(chat);
    const { api } = chat.client;
    const load = () =>
      void chat.refresher.runNow("sidebar", async (isLatest) => {
        const current = await fetchState(api, "sidebar", () => api.sidebar());
        if (isLatest()) {
          layout.setState(current);
        }
      });
    return [
      chat.client.on("welcome", load),
      chat.client.on("sidebar", ({ rev }) => rev !== layout.getState().rev && load()),
      layout.subscribe((current) => writeStorage(storageKey(chat), JSON.stringify(current))),
    ];
  },
  signOut: () => clearStorage(PREFIX),
};
