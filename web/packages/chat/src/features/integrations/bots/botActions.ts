import { type BlockConfirmation, type BotResponse, ProblemError } from "@kodama/client";
import { currentTranslator } from "@kodama/ui/i18n";
import { describeError } from "@kodama/ui/requests";
import { createStore, useStore } from "zustand";
import type { Chat } from "../../../chat/chat";
import { useChat } from "../../../chat/context";
import { perChat } from "../../../chat/perChat";
import { pressedMessages } from "./pressedMessages";

/** A request that reports the use of a control to its bot. */
interface Action {
  readonly id: string;
  /** Whether it is a button press, as opposed to a changed value. */
  readonly isPress: boolean;
  readonly submit: () => Promise<unknown>;
}

/** The actions of one message or view. */
interface ActionState {
  /** The request in flight, followed by at most one waiting request for each control. */
  readonly queue: readonly Action[];
  /** The bot's ephemeral response. */
  readonly text?: string | undefined;
  readonly failure?: { readonly id: string; readonly text: string } | undefined;
  readonly unconfirmed?:
    | { readonly confirmation: BlockConfirmation; readonly proceed: () => void }
    | undefined;
}

const IDLE: ActionState = { queue: [] };

/** Kept per chat, so that it outlives a row and the next user to sign in does not see it. */
const statesOf = perChat(() => createStore<Readonly<Record<string, ActionState>>>(() => ({})));

export type BotActions = ReturnType<typeof useBotActions>;

/** Sends the actions of the message or view with this key, one at a time and in order. */
export function useBotActions(key: string) {
  const chat = useChat();
  const state = useStore(statesOf(chat), (states) => states[key] ?? IDLE);
  return {
    ...state,
    /** While this is true, further presses are ignored, which prevents double submission. */
    isPressing: state.queue.some(({ isPress }) => isPress),
    isPending: (id: string | undefined) => state.queue.some((action) => action.id === id),
    send: (action: Action) => void send(chat, key, action),
    confirm: (confirmation: BlockConfirmation, proceed: () => void) =>
      update(chat, key, { unconfirmed: { confirmation, proceed } }),
    showResponse: ({ text, ephemeralId }: BotResponse) =>
      update(chat, key, { text: ephemeralId ? undefined : text }),
    /** Closes the response and the confirmation dialog. */
    dismiss: () => update(chat, key, { text: undefined, unconfirmed: undefined }),
  };
}

async function send(chat: Chat, key: string, action: Action): Promise<void> {
  const queue = () => statesOf(chat).getState()[key]?.queue ?? [];
  if (action.isPress && queue().some(({ isPress }) => isPress)) {
    return;
  }
  pressedMessages.add(key);
  const earlier = queue().filter(({ id }, index) => index === 0 || id !== action.id);
  update(chat, key, { queue: [...earlier, action], text: undefined, failure: undefined });
  if (earlier.length > 0) {
    return;
  }
  for (let next = queue()[0]; next; next = queue()[0]) {
    const { id, submit } = next;
    try {
      await submit();
    } catch (cause) {
      if (queue().findLastIndex((later) => later.id === id) === 0) {
        update(chat, key, { failure: { id, text: describeFailure(cause) } });
      }
    }
    update(chat, key, { queue: queue().slice(1) });
  }
}

function describeFailure(cause: unknown): string {
  const t = currentTranslator();
  const isGone = cause instanceof ProblemError && cause.code === "not_found";
  return isGone ? t("bots.actionGone") : describeError(cause, t);
}

function update(chat: Chat, key: string, change: Partial<ActionState>): void {
  statesOf(chat).setState((states) => ({ [key]: { ...IDLE, ...states[key], ...change } }));
}
