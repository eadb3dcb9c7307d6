import { onPageLeave } from "@kodama/ui/browser";
import type { Chat, ChatPlugin } from "../../chat/chat";
import { perChat } from "../../chat/perChat";
import { fetchState } from "../../chat/store/stateBatch";
import type { Autosave } from "./autosave";
import { Drafts } from "./drafts";
import { isSaved } from "./savedDrafts";

export const draftsOf = perChat(({ store }) => new Drafts(store.getState().self.userId));

interface Loaded {
  /** The code that synchronizes drafts, which loads when there is one. */
  autosave?: Autosave;
  load?: () => Promise<Autosave>;
  /** Present until the server's list has arrived. */
  firstFetch?: (() => Promise<void>) | undefined;
}

const loadedOf = perChat((): Loaded => ({}));

/** Fetches the server's drafts, unless this page already has. */
export const fetchDraftsOnce = async (chat: Chat) => loadedOf(chat).firstFetch?.();

export const draftsPlugin: ChatPlugin = {
  start(chat) {
    const { client, refresher } = chat;
    const drafts = draftsOf(chat);
    const loaded = loadedOf(chat);
    const hasLocal = () => drafts.storage.keys().length > 0;
    const load = async () => {
      const { Autosave } = await import("./autosave");
      loaded.autosave ??= new Autosave(chat, drafts, refetch);
      return loaded.autosave;
    };
    const fetchDrafts = async () => {
      const version = drafts.storage.read("draftSync", "");
      const list = await fetchState(client.api, "drafts", () => client.api.drafts.list());
      if (loaded.autosave || list.drafts.length > 0 || hasLocal()) {
        const autosave = await load();
        autosave.sync.receive(list.drafts, version);
        await autosave.saveIfIdle();
      }
      loaded.firstFetch = undefined;
    };
    loaded.load = load;
    loaded.firstFetch = fetchDrafts;
    const refetch = (): void => refresher.enqueue("drafts", fetchDrafts);
    drafts.onEdit = (isFinal) => {
      if (loaded.autosave) {
        loaded.autosave.onEdit(isFinal);
      } else if (client.connection.get().status === "online" && hasLocal()) {
        load().then((autosave) => autosave.onEdit(isFinal), refetch);
      }
    };
    return [
      drafts.listen(),
      onPageLeave(() => drafts.onEdit?.(true)),
      client.on("welcome", () => void refresher.runNow("drafts", fetchDrafts)),
      client.on("message", (message) => loaded.autosave?.onMessage(message)),
      client.on("state", ({ changed }) => {
        if (changed === "drafts" && loaded.autosave) {
          loaded.autosave.sync.onChanged();
        } else if (changed === "drafts" || changed === "all") {
          refetch();
        }
      }),
    ];
  },
  async countUnsynced(chat) {
    const drafts = draftsOf(chat);
    const { storage } = drafts;
    drafts.joinSideTexts();
    if (storage.keys().length > 0 && chat.client.connection.get().status === "online") {
      const autosave = await loadedOf(chat)
        .load?.()
        .catch(() => undefined);
      await autosave?.finish();
    }
    const replaced = storage.keys().flatMap((key) => drafts.replaced(key));
    const unsaved = drafts.keys().filter((key) => !isSaved(drafts, key));
    return unsaved.length + replaced.length + storage.countFirstMessages();
  },
  signOut: (chat) => draftsOf(chat).clear(),
};
