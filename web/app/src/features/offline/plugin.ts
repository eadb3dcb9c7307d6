import { type ChatPlugin, perChat } from "@kodama/chat";
import { leaseOf } from "../../browser/offlineLease";
import { Recorder } from "./recorder";

/** Starts the recorder: at once if there is a copy to show, and otherwise after connecting. */
const recorderOf = perChat((chat) => {
  const hasCopy = leaseOf(chat.client.userId) !== undefined;
  const started = (async () => {
    // This runs while the chat is being constructed, so it yields even if there is a copy.
    await (hasCopy || new Promise((resolve) => chat.client.on("welcome", resolve)));
    const recorder = new Recorder(chat);
    return { recorder, timelines: await recorder.start() };
  })().catch(() => undefined); // The app works without a copy.
  return {
    load: async () => (hasCopy && (await started)?.timelines) || [],
    /** Calls are queued in order until the recorder has started. */
    call: (action: (recorder: Recorder) => void) =>
      void started.then((result) => result && action(result.recorder)),
  };
});

/** Keeps a copy of the user's rooms, lists and recent messages for offline reading and a fast start. */
export const offlinePlugin: ChatPlugin = {
  timelineStore(chat) {
    const { load, call } = recorderOf(chat);
    return {
      load,
      put: (timeline) => call((recorder) => recorder.timelineChanged(timeline.roomId, timeline)),
      remove: (roomId) => call((recorder) => recorder.timelineChanged(roomId, null)),
    };
  },
  start(chat) {
    const { client, store } = chat;
    const { call } = recorderOf(chat);
    return [
      client.on("welcome", (welcome) => {
        const { self } = store.getState();
        call((recorder) => recorder.connected(welcome, self));
      }),
      client.on("restored", ({ roomId }) => call((recorder) => recorder.restored(roomId))),
      client.on("room", (change) => call((recorder) => recorder.roomChanged(change))),
      client.on("changed", (message) => call((recorder) => recorder.messageChanged(message))),
      () => call((recorder) => recorder.close()),
    ];
  },
};
