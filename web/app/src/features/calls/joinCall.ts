import type { Chat } from "@kodama/chat";
import { hangUpWhenAlone, watchDecline } from "./hangUp";
import { MediaCall } from "./media/mediaCall";
import { ownCallOf } from "./store";

/** Joins the requested call, if there is one, and leaves the current call for it. */
export function joinRequestedCall(chat: Chat): void {
  const own = ownCallOf(chat);
  const { request, call: current } = own.getState();
  if (!request || request.roomId === current?.roomId) {
    own.setState({ request: undefined });
    return;
  }
  current?.leave();
  const call = new MediaCall(chat.client, request);
  own.setState({ call, onSignOut: () => leaveAndWait(chat, call) }, true);

  call.state.subscribe(({ phase, failure, peers, meetingUrl }, before) => {
    if (phase === "ended") {
      own.setState({ call: undefined, onSignOut: undefined, failure });
    } else if (!own.getState().connectedAt && peers.some((p) => p.connection === "connected")) {
      own.setState({ connectedAt: Date.now() });
    }
    if (meetingUrl && !before.meetingUrl) {
      open(meetingUrl, "_blank", "noreferrer"); // If the browser blocks this, the bar has a link.
    }
  });

  // After an answer from a notification, the room may not be loaded yet.
  hangUpWhenAlone(call, () => chat.store.getState().rooms.get(call.roomId)?.peer?.userId);
  watchDecline(call, chat.store, () => {
    call.leave();
    own.setState({ failure: "declined" });
  });
}

/** Waits for the server, because the call's own request could arrive after the token is revoked. */
async function leaveAndWait({ client }: Chat, call: MediaCall): Promise<void> {
  const connection = client.connection.get();
  call.leave();
  if (connection.status === "online") {
    // After a failure, the server removes the participant when the connection has closed.
    await client.api.calls.leave(call.roomId, connection.sessionId).catch(() => undefined);
  }
}
