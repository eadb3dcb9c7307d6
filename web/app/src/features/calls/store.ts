import { createStore } from "zustand/vanilla";
import type { Chat, ChatPlugin } from "../../chat/chat";
import { perChat } from "../../chat/perChat";
import { onCallAnswered } from "../notifications/push";
import type { MediaCall } from "./media/mediaCall";
import type { CallFailure, JoinOptions } from "./media/types";

interface OwnCall {
  /** The call that the user asked to join. `CallLayer` takes it once that code has loaded. */
  readonly request?: JoinOptions | undefined;
  readonly call?: MediaCall | undefined;
  /** When the first other participant connected, by this device's clock. */
  readonly connectedAt?: number | undefined;
  /** Why the last call failed, until the user dismisses the message. */
  readonly failure?: CallFailure | undefined;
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

export const callsPlugin: ChatPlugin = {
  start: (chat) => [
    chat.client.calls.subscribe(() => chat.store.setState({ calls: chat.client.calls.get() })),
    chat.client.connection.subscribe(() => {
      if (chat.client.connection.get().status === "waiting") {
        // If the code is still loading, the microphone must not open long after the click.
        ownCallOf(chat).setState({ request: undefined });
      }
    }),
    onCallAnswered((request) => ownCallOf(chat).setState({ request })),
    () => ownCallOf(chat).getState().call?.leave(),
  ],
  async signOut(chat) {
    const { call } = ownCallOf(chat).getState();
    const connection = chat.client.connection.get();
    call?.leave();
    if (call && connection.status === "online") {
      // The call's own request could arrive after the token is revoked.
      await chat.client.api.calls.leave(call.roomId, connection.sessionId).catch(() => undefined);
    }
  },
};
