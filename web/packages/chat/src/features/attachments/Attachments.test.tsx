import { type Attachment, NetworkError, type RoomCall } from "@kodama/client";
import { useLanguage } from "@kodama/ui/i18n";
import { act, cleanup, fireEvent, render, screen } from "@testing-library/react";
import { type ReactNode, useState } from "react";
import { afterEach, beforeAll, beforeEach, expect, test, vi } from "vitest";
import { OTHER, SELF } from "../../../test/values";
import type { Chat } from "../../chat/chat";
import { ChatProvider } from "../../chat/context";
import { createChatStore } from "../../chat/store/store";
import { TextWithEmoji } from "../emoji/EmojiGlyph";
import Attachments from "./Attachments";
import { MediaPlayers } from "./players";

const HOUR = 3_600_000;
const TEXT: Attachment = { fileId: "1", name: "a.txt", contentType: "text/plain", size: 9 };
const IMAGE = { ...TEXT, name: "a.png", contentType: "image/png", width: 200, height: 100 };
const AUDIO = { ...TEXT, name: "a.ogg", contentType: "audio/ogg" };

/** Renders against a fake server whose URLs contain `server.key`. */
function show(content: ReactNode, isUp = true) {
  const server = { isUp, key: 1, hasFiles: true };
  const respond = <T,>(body: T) =>
    server.isUp ? Promise.resolve(body) : Promise.reject(new NetworkError("offline"));
  // The expiry time is in the past, as it appears to a computer with a wrong clock.
  const link = (fileId: string) => ({
    fileId,
    url: `/f?key=${server.key}`,
    expiresAt: "2001-01-01",
  });
  const links = vi.fn((ids: string[]) => respond(server.hasFiles ? ids.map(link) : []));
  const list = () => respond({ emoji: [{ name: "tree", url: "/tree" }] });
  const store = createChatStore({ userId: SELF, username: "self", displayName: "Self" });
  const notify = vi.fn();
  const client = { api: { baseUrl: "", files: { links }, emoji: { list } } };
  render(
    <ChatProvider value={{ client, store, notify } as unknown as Chat}>
      <MediaPlayers />
      <div>{content}</div>
    </ChatProvider>,
  );
  const downloads: (string | null)[] = [];
  vi.spyOn(HTMLAnchorElement.prototype, "click").mockImplementation(function (this: Element) {
    downloads.push(this.getAttribute("href"));
  });
  return { server, links, store, notify, downloads };
}

const advance = (ms = 10) => act(() => vi.advanceTimersByTimeAsync(ms));
const image = () => document.querySelector("img") as HTMLImageElement;

// The player loads lazily, which takes real time.
beforeAll(async () => {
  show(<Attachments files={[AUDIO]} />);
  await screen.findByLabelText("a.ogg");
  cleanup();
});
beforeEach(() => {
  useLanguage.setState({ language: "en" });
  vi.useFakeTimers();
});
afterEach(() => {
  vi.useRealTimers();
});

test("retries a failed link request with backoff and shows the card until it succeeds", async () => {
  const { server, links } = show(<Attachments files={[IMAGE]} />, false);
  await advance(60_000);
  expect(screen.getByRole("button", { name: /^Download a.png/ })).toHaveTextContent("a.png9 bytes");
  expect(links.mock.calls.length).toBeLessThan(10);

  server.isUp = true;
  await advance(31_000);
  expect(image()).toBeVisible();
  expect(screen.queryByLabelText("Download a.png")).toBeNull();
});

test("retries at once on reconnect", async () => {
  const { server, store } = show(<Attachments files={[IMAGE]} />, false);
  await advance();
  server.isUp = true;
  store.setState({ connection: { status: "online", sessionId: "s", serverId: "a" } });
  await advance();
  expect(image()).toHaveAttribute("src", "/f?key=1");
});

test("renews a URL once an hour, without reloading an image", async () => {
  const { server, links } = show(<Attachments files={[IMAGE, { ...TEXT, fileId: "2" }]} />);
  await advance();
  server.key = 2;
  await advance(HOUR);
  expect(links).toHaveBeenCalledTimes(2);
  expect(screen.getByRole("link")).toHaveAttribute("href", "/f?key=2");
  expect(image()).toHaveAttribute("src", "/f?key=1");
});

test.each([5 * HOUR, -5 * HOUR])("renews a URL after the clock jumps by %d ms", async (jump) => {
  const { server } = show(<Attachments files={[TEXT]} />);
  await advance();
  server.key = 2;
  vi.setSystemTime(Date.now() + jump);
  await advance(16_000);
  expect(screen.getByRole("link")).toHaveAttribute("href", "/f?key=2");
});

test("explains a download that the virus scanner blocks", async () => {
  const { server, notify, downloads } = show(<Attachments files={[TEXT]} />);
  await advance();
  Object.assign(server, { key: "1&scan=true" });
  const reason = "malware";
  vi.spyOn(globalThis, "fetch").mockResolvedValueOnce({
    status: 403,
    json: async () => ({ reason }),
  } as Response);
  fireEvent.click(screen.getByLabelText("Download a.txt"));
  await advance();
  expect(notify).toHaveBeenCalledWith(expect.stringContaining("found malware"));
  expect(downloads).toEqual([]);
});

test("never downloads from an expired URL", async () => {
  const { server, notify, downloads } = show(<Attachments files={[TEXT]} />);
  await advance();
  server.isUp = false;
  vi.setSystemTime(Date.now() + 5 * HOUR);
  expect(fireEvent.click(screen.getByLabelText("Download a.txt")), "default action").toBe(false);
  await advance();
  expect(notify).toHaveBeenCalledWith(expect.stringContaining("could not be downloaded"));

  Object.assign(server, { isUp: true, key: 2 });
  fireEvent.click(screen.getByLabelText("Download a.txt"));
  await advance();
  expect(downloads).toEqual(["/f?key=2"]);
});

test("reloads a failed image, then falls back and stops retrying", async () => {
  const { server, links } = show(<Attachments files={[IMAGE]} />);
  await advance();
  server.key = 2;
  fireEvent.error(image());
  await advance();
  expect(image()).toHaveAttribute("src", "/f?key=2");

  for (let i = 0; i < 10 && image() !== null; i++) {
    fireEvent.error(image());
    await advance(61_000);
    expect(screen.getByRole("link")).toHaveTextContent("a.png9 bytesNo preview available");
  }
  expect(links).toHaveBeenCalledTimes(5);

  fireEvent(window, new Event("online"));
  await advance();
  fireEvent.load(image());
  expect(image()).toBeVisible();
});

test("reports a deleted file and stops requesting it", async () => {
  const { server, links } = show(<Attachments files={[IMAGE]} />);
  await advance();
  server.hasFiles = false;
  fireEvent.error(image());
  await advance();
  fireEvent(window, new Event("online"));
  await advance(2 * HOUR);
  expect(screen.getByText("Deleted or no longer available")).toBeVisible();
  expect(screen.queryByLabelText("Download a.png")).toBeNull();
  expect(links).toHaveBeenCalledTimes(2);
});

test("continues paused audio at its position with the renewed URL", async () => {
  const { server } = show(<Attachments files={[AUDIO]} />);
  await advance();
  const audio = screen.getByLabelText<HTMLAudioElement>("a.ogg");
  const play = vi.spyOn(audio, "play").mockResolvedValue();
  audio.currentTime = 42;
  server.key = 2;
  await advance(HOUR);
  fireEvent.play(audio);
  expect(audio).toHaveAttribute("src", "/f?key=2");

  audio.currentTime = 0;
  fireEvent.loadedMetadata(audio);
  expect(audio.currentTime).toBe(42);
  expect(play).toHaveBeenCalledOnce();
});

test("pauses a voice message when the user joins a call, but not when others do", async () => {
  const { store } = show(<Attachments files={[{ ...AUDIO, name: "voice-message.ogg" }]} />);
  await advance();
  const audio = document.querySelector("audio") as HTMLAudioElement;
  vi.spyOn(audio, "paused", "get").mockReturnValue(false);
  const pause = vi.spyOn(audio, "pause").mockReturnValue();
  const setParticipants = (...userIds: string[]) => {
    const participants = userIds.map((userId) => ({ userId }));
    const call = { callId: "c", participants } as unknown as RoomCall;
    store.setState({ calls: new Map([["r1", call]]) });
  };

  setParticipants(OTHER);
  expect(pause).not.toHaveBeenCalled();
  setParticipants(OTHER, SELF);
  expect(pause).toHaveBeenCalledOnce();
  setParticipants(SELF);
  expect(pause).toHaveBeenCalledOnce();
});

function Row() {
  const [isShown, setShown] = useState(true);
  return (
    <>
      <button type="button" onClick={() => setShown(!isShown)}>
        Scroll
      </button>
      {isShown && <Attachments files={[AUDIO]} />}
    </>
  );
}

test.each(["stopped", "ended", "deleted"])(
  "a player outlives its row until it is %s",
  async (end) => {
    const { server } = show(<Row />);
    await advance();
    const audio = screen.getByLabelText<HTMLAudioElement>("a.ogg");
    vi.spyOn(audio, "paused", "get").mockReturnValue(false);
    const scroll = () => fireEvent.click(screen.getByText("Scroll"));
    scroll();
    expect(screen.getByLabelText("Now playing")).toContainElement(audio);
    scroll();
    expect(screen.getByRole("listitem")).toContainElement(audio);
    expect(screen.queryByLabelText("Now playing")).toBeNull();

    server.hasFiles = end !== "deleted";
    scroll();
    await advance();
    if (end === "stopped") {
      fireEvent.click(screen.getByLabelText("Stop playback"));
    } else if (end === "ended") {
      fireEvent.ended(audio);
    }
    expect(audio).not.toBeInTheDocument();
  },
);

test("shows a card for tiny and very tall images", async () => {
  const tiny = { ...IMAGE, width: 1, height: 1 };
  const tall = { ...IMAGE, fileId: "2", width: 400, height: 20_000 };
  show(<Attachments files={[tiny, tall]} />);
  await advance();
  expect(screen.getAllByRole("link", { name: /^Download a.png/ })).toHaveLength(2);
});

test("retries the list of custom emoji and their images", async () => {
  const { server } = show(
    <p data-prose>
      <TextWithEmoji text=":tree:" />
    </p>,
    false,
  );
  await advance();
  server.isUp = true;
  await advance(5_000);
  const failed = image();
  fireEvent.error(failed);
  expect(failed).not.toBeVisible();

  await advance(5_000);
  expect(image()).not.toBe(failed);
  fireEvent.load(image());
  expect(image()).toBeVisible();
});
