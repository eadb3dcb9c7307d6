import { type Message, ProblemError } from "@kodama/client";
import { createStore } from "zustand";
import type { Chat } from "../../../chat/chat";
import { perChat } from "../../../chat/perChat";
import { currentTranslator } from "../../../i18n/i18n";
import { describeError } from "../../../requests/errors";
import { pressedMessages } from "./pressedMessages";

/** What becomes of pressing a button of a message. */
export interface Press {
  /** The button that is being pressed. */
  readonly pending?: string;
  /** What the program told this person alone. */
  readonly text?: string | undefined;
  readonly failure?: string;
}

type Presses = ReadonlyMap<string, Press>;

/** By message; whoever signs in next does not see them. */
export const pressesOf = perChat(() => createStore<Presses>(() => new Map()));

/** Presses a button, unless one of the same message is being pressed. */
export async function pressButton(
  chat: Chat,
  { roomId, seq, messageId }: Message,
  id: string,
): Promise<void> {
  if (pressesOf(chat).getState().get(messageId)?.pending !== undefined) {
    return;
  }
  pressedMessages.add(messageId);
  put(chat, messageId, { pending: id });
  try {
    const { text } = await chat.client.api.bots.press(roomId, seq, id);
    put(chat, messageId, { text });
  } catch (cause) {
    const t = currentTranslator();
    const isGone = cause instanceof ProblemError && cause.code === "not_found";
    put(chat, messageId, { failure: isGone ? t("bots.buttonGone") : describeError(cause, t) });
  }
}

/** Puts the answer away. */
export function dismissResponse(chat: Chat, { messageId }: Message): void {
  put(chat, messageId, {});
}

function put(chat: Chat, messageId: string, press: Press): void {
  pressesOf(chat).setState((presses) => new Map(presses).set(messageId, press), true);
}
