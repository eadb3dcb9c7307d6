import { writeStorage } from "@kodama/ui/browser";
import type { ChatPlugin } from "../../chat/chat";
import { readRooms, storageKeyOf, translationsOf } from "./translations";

/** Shares the translated rooms between tabs, and forgets them at sign-out. */
export const translationsPlugin: ChatPlugin = {
  start(chat) {
    const onStorage = ({ key }: StorageEvent) =>
      key === storageKeyOf(chat) && translationsOf(chat).setState({ rooms: readRooms(chat) });
    addEventListener("storage", onStorage);
    return [() => removeEventListener("storage", onStorage)];
  },
  signOut: (chat) => writeStorage(storageKeyOf(chat), null),
};
