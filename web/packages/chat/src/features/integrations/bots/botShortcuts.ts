import type { Shortcut, ShortcutRun } from "@kodama/client";
import { tabId } from "@kodama/ui/browser";
import { useLoad } from "@kodama/ui/requests";
import type { Chat } from "../../../chat/chat";
import { useChat } from "../../../chat/context";
import { perChat } from "../../../chat/perChat";

/** The last response, which is shown while the next one loads. */
const lastOf = perChat((): { shortcuts: readonly Shortcut[] } => ({ shortcuts: [] }));

/** Returns the shortcuts of a type. Requests and returns nothing unless enabled. */
export function useBotShortcuts(type: Shortcut["type"], enabled: boolean): readonly Shortcut[] {
  const chat = useChat();
  const { value = lastOf(chat).shortcuts } = useLoad(
    async (signal) => {
      lastOf(chat).shortcuts = await chat.client.api.bots.shortcuts({ signal });
      return lastOf(chat).shortcuts;
    },
    [chat],
    { enabled },
  );
  return value.filter((one) => enabled && one.type === type);
}

export function shortcutKey({ userId, callbackId }: Shortcut): string {
  return `${userId}/${callbackId}`;
}

/** Runs a shortcut, and shows a notice if the bot fails. */
export function runBotShortcut(
  chat: Chat,
  { userId, callbackId }: Shortcut,
  { roomId, seq }: Pick<ShortcutRun, "roomId" | "seq">,
): void {
  void chat.attempt(() =>
    chat.client.api.bots.runShortcut(userId, { callbackId, roomId, seq, tabId: tabId() }),
  );
}
