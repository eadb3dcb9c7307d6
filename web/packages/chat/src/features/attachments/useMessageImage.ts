import { createContext, useContext, useState } from "react";
import { useChat } from "../../chat/context";

/** The stored message that shows the images below it. */
export const ImageOwnerContext = createContext<
  { readonly roomId: string; readonly seq: number } | undefined
>(undefined);

const pathOf = (url: string) => url.split("?")[0] ?? url;

/**
 * Returns the URL of a block's image or a link preview's thumbnail. Its key expires, and a live frame
 * has none, so `renew` reads the message again. It resolves to whether the URL has changed.
 */
export function useMessageImage(received: string) {
  const { api } = useChat().client;
  const owner = useContext(ImageOwnerContext);
  // Another key for the same image must not load it again. A view cannot renew a key, so it takes the newest.
  const [kept, setKept] = useState(received);
  const url = owner && pathOf(kept) === pathOf(received) ? kept : received;
  const renew = async () => {
    const message =
      owner &&
      (await api.changes.message(owner.roomId, owner.seq, { preview: true }).catch(() => {}));
    const fresh = JSON.stringify([message?.blocks, message?.links])
      .split('"')
      .find((text) => text.startsWith(`${pathOf(url)}?`));
    setKept(fresh ?? url);
    return fresh !== undefined && fresh !== url;
  };
  return { url, renew };
}
