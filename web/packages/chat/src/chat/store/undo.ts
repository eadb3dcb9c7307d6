import { currentTranslator } from "@kodama/ui/i18n";
import type { Chat } from "../chat";
import { perChat } from "../perChat";

const MAX_STEPS = 50;

/** Newest last. */
const stepsOf = perChat((): (() => Promise<unknown>)[] => []);

/** Records how to undo an action, and shows a notice with an Undo button. */
export function offerUndo(chat: Chat, text: string, undo: () => Promise<unknown>): void {
  const steps = stepsOf(chat);
  steps.push(undo);
  steps.splice(0, steps.length - MAX_STEPS);
  chat.notify(text, { label: currentTranslator()("inbox.undo"), run: () => undoLast(chat) });
}

/** Undoes the latest action of this page that is not undone yet. */
export async function undoLast(chat: Chat): Promise<void> {
  chat.store.setState({ toast: null });
  await stepsOf(chat).pop()?.();
}
