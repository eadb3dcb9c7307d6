import { type BotResponse, type ButtonConfirmation, ProblemError } from "@kodama/client";
import { createStore } from "zustand";
import type { Chat } from "../../../chat/chat";
import { perChat } from "../../../chat/perChat";
import { currentTranslator } from "../../../i18n/i18n";
import { describeError } from "../../../requests/errors";
import { pressedMessages } from "./pressedMessages";

/** The state of a button press on a message. */
export interface Press {
  /** The ID of the button whose request is in flight. */
  readonly pending?: string;
  /** The bot's ephemeral response. */
  readonly text?: string | undefined;
  readonly failure?: string;
  /** The button that waits for the user's confirmation. */
  readonly unconfirmed?: { readonly id: string; readonly confirmation: ButtonConfirmation };
}

type Presses = ReadonlyMap<string, Press>;

/** Presses by message, kept per chat so that the next user to sign in does not see them. */
export const pressesOf = perChat(() => createStore<Presses>(() => new Map()));

/** Submits a button press, unless one is in flight for the same message. */
export async function pressButton(
  chat: Chat,
  messageId: string,
  id: string,
  submit: () => Promise<BotResponse>,
): Promise<void> {
  if (pressesOf(chat).getState().get(messageId)?.pending !== undefined) {
    return;
  }
  pressedMessages.add(messageId);
  put(chat, messageId, { pending: id });
  try {
    const { text, ephemeralId, confirmation } = await submit();
    if (confirmation) {
      put(chat, messageId, { unconfirmed: { id, confirmation } });
    } else {
      put(chat, messageId, ephemeralId ? {} : { text });
    }
  } catch (cause) {
    const t = currentTranslator();
    const isGone = cause instanceof ProblemError && cause.code === "not_found";
    put(chat, messageId, { failure: isGone ? t("bots.buttonGone") : describeError(cause, t) });
  }
}

/** Dismisses the response or the confirmation dialog. */
export function dismissResponse(chat: Chat, messageId: string): void {
  put(chat, messageId, {});
}

function put(chat: Chat, messageId: string, press: Press): void {
  pressesOf(chat).setState((presses) => new Map(presses).set(messageId, press), true);
}
