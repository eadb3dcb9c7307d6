import { type BotView, ProblemError, type ViewClosing } from "@kodama/client";
import { onReconnect, useLoad } from "@kodama/ui/requests";
import { useEffect, useRef, useState } from "react";
import { useChat } from "../../chat/context";
import { forgetBlockValues } from "../blocks/blockValues";
import { ModalDialog } from "./ModalDialog";
import { useReloadOnChange } from "./useReloadOnChange";

/** Shows the newest of this tab's modals. The server stores them, so they survive a reload. */
export default function Modals({ tabId }: { readonly tabId: string }) {
  const chat = useChat();
  const { api } = chat.client;
  const views = useLoad((signal) => api.views.list(tabId, { signal }), [api, tabId], {
    refresh: false,
  });
  useReloadOnChange("views", views);
  useForgetClosed(views.value);
  const sendClose = useSendClose();
  // Closing takes effect at once, even if the server or the bot is unreachable.
  const [closedIds, setClosedIds] = useState<readonly string[]>([]);
  const open = views.value?.filter(({ viewId }) => !closedIds.includes(viewId)) ?? [];
  const top = open.at(-1);
  if (!top) {
    return null;
  }
  const stack = open.filter(({ rootViewId }) => rootViewId === top.rootViewId);
  const close = (closing: ViewClosing) => {
    const closed = closing.all || top.clearOnClose ? stack : [top];
    setClosedIds([...closedIds, ...closed.map(({ viewId }) => viewId)]);
    sendClose(top.viewId, closing);
  };
  return (
    <ModalDialog
      key={top.rootViewId}
      view={top}
      stack={stack}
      onSubmitted={views.reload}
      onClose={close}
    />
  );
}

/** Returns a function that closes a view on the server. A reconnect repeats a failed request. */
function useSendClose(): (viewId: string, closing: ViewClosing) => void {
  const { api } = useChat().client;
  const [retries] = useState<(() => void)[]>([]);
  useEffect(
    () =>
      onReconnect(() => {
        for (const retry of retries.splice(0)) {
          retry();
        }
      }),
    [retries],
  );
  return function send(viewId, closing) {
    api.views.close(viewId, closing).catch((cause) => {
      if (!(cause instanceof ProblemError && cause.code === "not_found")) {
        retries.push(() => send(viewId, closing));
      }
    });
  };
}

/** Deletes the input of views that the server no longer lists. */
function useForgetClosed(views: readonly BotView[] | undefined): void {
  const chat = useChat();
  const previous = useRef(views);
  useEffect(() => {
    for (const { viewId } of previous.current ?? []) {
      if (!views?.some((view) => view.viewId === viewId)) {
        forgetBlockValues(chat, viewId);
      }
    }
    previous.current = views;
  }, [chat, views]);
}
