import { type Chat, type ChatPlugin, perChat } from "@kodama/chat";
import type { CallFailure, JoinOptions } from "@kodama/chat/calls";
import { createStore } from "zustand/vanilla";
import { onCallAnswered } from "../notifications/push";
import type { MediaCall } from "./media/mediaCall";

/** How long a request outlasts the connection. A deploy or a change of transport is shorter. */
export const OFFLINE_REQUEST_MS = 20_000;

interface OwnCall {
  /** The call that the user asked to join. `CallLayer` takes it once that code has loaded. */
  readonly request?: JoinOptions | undefined;
  readonly call?: MediaCall | undefined;
  readonly onSignOut?: (() => Promise<void>) | undefined;
  /** When the first other participant connected, by this device's clock. */
  readonly connectedAt?: number | undefined;
  /** Why the last call failed, until the user dismisses the message. */
  readonly failure?: CallFailure | "declined" | undefined;
}

/** The call of this tab. A tab is in at most one call. */
export const ownCallOf = perChat(() => createStore<OwnCall>(() => ({})));

/** Joins the call of a room, or starts one if it has none. */
export function requestCall(chat: Chat, roomId: string, meeting = false): void {
  const call = chat.store.getState().calls.get(roomId);
  ownCallOf(chat).setState({
    request: { roomId, callId: call?.callId, meeting: call ? Boolean(call.meetingUrl) : meeting },
  });
}

/** If the code is still loading, the microphone must not open long after the click. */
function dropRequestWhenOffline(chat: Chat): () => void {
  const { connection } = chat.client;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const drop = () => {
    timer = undefined;
    ownCallOf(chat).setState({ request: undefined });
  };
  return connection.subscribe(() => {
    const { status } = connection.get();
    if (status === "waiting") {
      timer ??= setTimeout(drop, OFFLINE_REQUEST_MS);
    } else if (status === "online") {
      clearTimeout(timer);
      timer = undefined;
    }
  });
}

export const callsPlugin: ChatPlugin = {
  start(chat) {
    const own = ownCallOf(chat);
    const { calls } = chat.client;
    return [
      calls.subscribe(() => chat.store.setState({ calls: calls.get() })),
      dropRequestWhenOffline(chat),
      onCallAnswered((request) => own.setState({ request })),
      () => own.getState().call?.leave(),
    ];
  },
  signOut: (chat) => ownCallOf(chat).getState().onSignOut?.(),
};
