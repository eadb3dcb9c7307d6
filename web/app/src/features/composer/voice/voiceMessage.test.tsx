import { Blob as NodeBlob } from "node:buffer";
import { type Chat, ChatProvider, createChatStore } from "@kodama/chat";
import { uploadsOf } from "@kodama/chat/attachments";
import { Composer } from "@kodama/chat/composer";
import { draftsOf } from "@kodama/chat/drafts";
import { click, member, OTHER, room, SELF } from "@kodama/chat/testing";
import type { Attachment, Room } from "@kodama/client";
import { CoveredContext } from "@kodama/ui/browser";
import { useLanguage } from "@kodama/ui/i18n";
import { act, fireEvent, render, screen, waitFor } from "@testing-library/react";
import { type ReactNode, StrictMode } from "react";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { FirstMessageComposer } from "../FirstMessageComposer";

const KEPT = "The recording stopped and was kept as a draft.";
const VOICE = expect.objectContaining({ name: expect.stringMatching(/^voice-message-.*\.weba$/) });

let tracks: { isLive: boolean; stop(): void }[];
let recorder: FakeRecorder;
const getUserMedia = vi.fn<() => Promise<object>>();

function openMicrophone() {
  const track = {
    isLive: true,
    stop() {
      track.isLive = false;
    },
  };
  tracks.push(track);
  return { getTracks: () => [track] };
}

class FakeRecorder {
  static isTypeSupported = (type: string) => type.startsWith("audio/webm");
  state = "inactive";
  ondataavailable = (_: { data: Blob }) => {};
  onstop = () => {};
  start() {
    this.state = "recording";
    recorder = this;
  }
  stop() {
    this.state = "inactive";
    queueMicrotask(() => {
      this.ondataavailable({ data: new Blob(["sound"]) });
      this.onstop();
    });
  }
}

beforeEach(() => {
  useLanguage.setState({ language: "en" });
  tracks = [];
  getUserMedia.mockReset().mockImplementation(async () => openMicrophone());
  Object.assign(navigator, { mediaDevices: { getUserMedia } });
  vi.stubGlobal("MediaRecorder", FakeRecorder);
  vi.stubGlobal("Blob", NodeBlob); // jsdom's class has no `arrayBuffer`.
  vi.stubGlobal(
    "AudioContext",
    class {
      createAnalyser = () => ({ fftSize: 1, getFloatTimeDomainData() {} });
      createMediaStreamSource = () => ({ connect() {} });
      close() {}
    },
  );
  vi.spyOn(HTMLMediaElement.prototype, "canPlayType").mockReturnValue("probably");
  vi.spyOn(URL, "createObjectURL").mockReturnValue("blob:recording");
  vi.useFakeTimers({ toFake: ["performance"] });
});

afterEach(() => {
  vi.useRealTimers();
  Reflect.deleteProperty(navigator, "mediaDevices");
});

const composer = (change: Partial<Room> = {}, rootSeq?: number) => (
  <Composer room={room({ roomId: "r1", ...change })} {...(rootSeq && { rootSeq })} />
);

function setUp(content: ReactNode = composer()) {
  const files = {
    send: vi.fn(async (_: string, { name, type, size }: File): Promise<Attachment> => {
      return { fileId: name, name, contentType: type, size, durationMs: 3000 };
    }),
    remove: vi.fn(async () => undefined),
  };
  const client = { send: vi.fn(), typing: vi.fn(), kept: async () => undefined, api: { files } };
  const rooms = { direct: async () => room({ roomId: "r1" }) };
  const store = createChatStore(member(SELF));
  const chat = { client, rooms, store, notify: vi.fn() } as unknown as Chat;
  const inChat = (children: ReactNode, isCovered = false) => (
    <StrictMode>
      <ChatProvider value={chat}>
        <CoveredContext value={isCovered}>{children}</CoveredContext>
      </ChatProvider>
    </StrictMode>
  );
  const { rerender } = render(inChat(content));
  const show = (children: ReactNode, isCovered = false) => rerender(inChat(children, isCovered));
  return { chat, client, files, show, draftFiles: () => draftsOf(chat).details("r1").files };
}

async function record(ms = 3000) {
  click("Record a voice message");
  await screen.findByText("Recording");
  vi.advanceTimersByTime(ms);
}

const isMicrophoneOn = () => tracks.some(({ isLive }) => isLive);
const idle = () => screen.findByRole("button", { name: "Record a voice message" });

test("records and sends in two actions, with the draft's text and into its thread", async () => {
  const { client } = setUp(composer({}, 7));
  fireEvent.change(screen.getByRole("textbox"), { target: { value: "Listen" } });
  await record();
  expect(isMicrophoneOn()).toBe(true);
  expect(screen.getByRole("button", { name: "Send" })).toHaveFocus();

  click("Send");
  expect(isMicrophoneOn()).toBe(false);
  await idle();
  await waitFor(() => expect(client.send).toHaveBeenCalledOnce());
  const options = expect.objectContaining({ threadSeq: 7, files: [VOICE] });
  expect(client.send).toHaveBeenCalledWith("r1", "Listen", options);
});

test("lets the user listen first, and deletes a recording that is then discarded", async () => {
  const { client, files, draftFiles } = setUp();
  await record();
  click("Stop recording");
  expect(await screen.findByRole("button", { name: "Play" })).toHaveFocus();
  await screen.findByText("0:03");
  expect(document.querySelector("audio")).toHaveAttribute("src", "blob:recording");
  expect(isMicrophoneOn()).toBe(false);

  click("Discard the recording");
  expect(files.remove).toHaveBeenCalledOnce();
  expect(draftFiles()).toBeUndefined();
  expect(client.send).not.toHaveBeenCalled();
});

test("uploads nothing if the recording is discarded while it runs", async () => {
  const { files } = setUp();
  await record();
  click("Discard the recording");
  await idle();
  expect(isMicrophoneOn()).toBe(false);
  expect(files.send).not.toHaveBeenCalled();
});

test.each([
  ["runs", false],
  ["is stopped", true],
])("Undo restores a recording that is discarded while it %s", async (_, isStopped) => {
  const { chat, draftFiles } = setUp();
  await record();
  if (isStopped) {
    click("Stop recording");
    await screen.findByText("0:03");
  }
  click("Discard the recording");
  await waitFor(() => expect(chat.notify).toHaveBeenCalledOnce());
  expect(draftFiles()).toBeUndefined();

  act(() => vi.mocked(chat.notify).mock.lastCall?.[1]?.run());
  await waitFor(() => expect(draftFiles()).toEqual([VOICE]));
  expect(draftFiles()?.[0]?.size).toBeGreaterThan(0);
});

test("asks before it discards a recording from another device", async () => {
  const { chat, files, draftFiles } = setUp();
  await record();
  click("Stop recording");
  await screen.findByText("0:03");
  act(() => uploadsOf(chat).forget("r1", uploadsOf(chat).inComposer("r1")));

  click("Discard the recording");
  expect(files.remove).not.toHaveBeenCalled();
  click("Discard");
  await waitFor(() => expect(draftFiles()).toBeUndefined());
  expect(files.remove).toHaveBeenCalledOnce();
});

test("does not send the recording of a double click", async () => {
  const { files } = setUp();
  await record(100);
  click("Send");
  expect(await screen.findByRole("alert")).toHaveTextContent("too short");
  expect(isMicrophoneOn()).toBe(false);
  expect(files.send).not.toHaveBeenCalled();
});

test.each<[string, (page: ReturnType<typeof setUp>) => void]>([
  ["the user leaves the room", ({ show }) => show(null)],
  ["a panel covers the room", ({ show }) => show(composer(), true)],
  ["the microphone is unplugged", () => recorder.stop()],
  [
    "the page is hidden",
    () => {
      vi.spyOn(document, "visibilityState", "get").mockReturnValueOnce("hidden");
      fireEvent(document, new Event("visibilitychange"));
    },
  ],
])("keeps the recording as a draft when %s", async (_, interrupt) => {
  const page = setUp();
  await record();
  interrupt(page);
  await waitFor(() => expect(page.draftFiles()).toEqual([VOICE]));
  expect(isMicrophoneOn()).toBe(false);
  expect(page.chat.notify).toHaveBeenCalledExactlyOnceWith(KEPT);
  expect(page.client.send).not.toHaveBeenCalled();
});

test("stops at the maximum length", async () => {
  const timers = vi.spyOn(globalThis, "setTimeout");
  const { chat, draftFiles } = setUp();
  await record();
  timers.mock.calls.find(([, ms]) => ms === 15 * 60_000)?.[0]();
  await waitFor(() => expect(draftFiles()).toEqual([VOICE]));
  expect(isMicrophoneOn()).toBe(false);
  expect(chat.notify).toHaveBeenCalledWith(expect.stringContaining("maximum length of 15:00"));
});

test("asks before the page closes only during a recording", async () => {
  const mayClose = () => dispatchEvent(new Event("beforeunload", { cancelable: true }));
  setUp();
  await record();
  expect(mayClose()).toBe(false);
  click("Discard the recording");
  await idle();
  await waitFor(() => expect(mayClose()).toBe(true));
});

test("stores nothing after a sign-out in another tab", async () => {
  const { chat, files, show } = setUp();
  await record();
  act(() => draftsOf(chat).clear());
  show(null);
  await waitFor(() => expect(chat.notify).toHaveBeenCalled());
  expect(isMicrophoneOn()).toBe(false);
  expect(await uploadsOf(chat).countUnfinished()).toBe(0);
  expect(files.send).not.toHaveBeenCalled();
});

test("releases a microphone that is granted after the user has cancelled", async () => {
  let grant = () => {};
  const prompt = new Promise<void>((resolve) => {
    grant = resolve;
  });
  getUserMedia.mockImplementation(() => prompt.then(openMicrophone));
  const { files } = setUp();
  click("Record a voice message");
  await screen.findByText("Waiting for the microphone…");
  click("Discard the recording");
  await idle();

  grant();
  await waitFor(() => expect(tracks.length > 0 && !isMicrophoneOn()).toBe(true));
  expect(files.send).not.toHaveBeenCalled();
});

const refuse = (name: string) => () => getUserMedia.mockRejectedValue(new DOMException("", name));

test.each<[string, () => unknown]>([
  ["Microphone access is blocked", refuse("NotAllowedError")],
  ["No microphone was found", refuse("NotFoundError")],
  ["The microphone could not be started", refuse("NotReadableError")],
  [
    "The microphone could not be started",
    () => vi.spyOn(FakeRecorder.prototype, "start").mockImplementation(refuseToStart),
  ],
  [
    "Voice messages need HTTPS",
    () => {
      vi.stubGlobal("isSecureContext", false);
      Reflect.deleteProperty(navigator, "mediaDevices");
    },
  ],
  [
    "This browser cannot record audio",
    () => {
      vi.stubGlobal("isSecureContext", true);
      vi.stubGlobal("MediaRecorder", undefined);
    },
  ],
])("explains a failure: %s", async (text, prepare) => {
  prepare();
  setUp();
  click("Record a voice message");
  expect(await screen.findByRole("alert")).toHaveTextContent(text);
  await idle();
  expect(isMicrophoneOn()).toBe(false);
});

function refuseToStart(): never {
  throw new DOMException("", "NotSupportedError");
}

test("keeps a recording that is one file too many", async () => {
  const { chat, client, draftFiles } = setUp();
  const full = Array.from({ length: 10 }, (_, index) => new File(["x"], `${index}.txt`));
  act(() => void uploadsOf(chat).add("r1", "r1", full));
  await record();
  click("Send");
  expect(await screen.findByRole("alert")).toHaveTextContent("up to 10 files");
  await waitFor(() => expect(draftFiles()).toHaveLength(11));
  expect(client.send).not.toHaveBeenCalled();
});

test.each([
  [0, 1],
  [60_000, 0],
])(
  "records a first message only if the new room opens soon (%d ms)",
  async (delayMs, recorders) => {
    const onRoom = vi.fn();
    const first = (created?: Room) => (
      <FirstMessageComposer user={member(OTHER)} room={created} onRoom={onRoom} />
    );
    const { show } = setUp(first());
    click("Record a voice message");
    show(first(room({ roomId: "r1" })));
    await waitFor(() => expect(onRoom).toHaveBeenCalledWith("r1"));
    vi.advanceTimersByTime(delayMs);
    show(composer());
    await (recorders ? screen.findByText("Recording") : idle());
    expect(tracks.filter(({ isLive }) => isLive)).toHaveLength(recorders);
  },
);
