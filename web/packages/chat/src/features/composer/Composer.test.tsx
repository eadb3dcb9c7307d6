import {
  type Attachment,
  type OutboxEntry,
  OutboxFullError,
  ProblemError,
  type SendOptions,
} from "@kodama/client";
import { setPreferences } from "@kodama/ui/browser";
import { useLanguage } from "@kodama/ui/i18n";
import { act, createEvent, fireEvent, render, screen, waitFor } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { beforeEach, describe, expect, it, vi } from "vitest";
import { click } from "../../../test/show";
import { entry, OTHER, room, SELF } from "../../../test/values";
import type { Chat } from "../../chat/chat";
import { ChatProvider } from "../../chat/context";
import { createChatStore } from "../../chat/store/store";
import { Markdown } from "../../markdown/Markdown";
import { Drafts } from "../drafts/drafts";
import { codePoints } from "../input/content";
import { Composer } from "./Composer";
import { ComposerArea } from "./ComposerArea";

const self = { userId: SELF, username: "self", displayName: "Self" };

function setUp(roomId = "r1", Shown = Composer) {
  const files = {
    send: vi.fn(async (_: string, { name }: File) => file(name)),
    remove: vi.fn(async () => undefined),
  };
  const client = {
    send: vi.fn<(roomId: string, content: string, options?: SendOptions) => OutboxEntry>(() =>
      entry(),
    ),
    typing: vi.fn(),
    kept: async () => undefined,
    api: { files },
  };
  const store = createChatStore(self);
  const chat = {
    client,
    store,
    users: { requestByName: vi.fn() },
    notify: vi.fn(),
  } as unknown as Chat;
  const view = render(
    <ChatProvider value={chat}>
      <Shown room={room({ roomId })} />
    </ChatProvider>,
  );
  const box = screen.getByRole("textbox", { name: "Message to #general" });
  return { chat, client, files, store, box, view };
}

beforeEach(() => {
  useLanguage.setState({ language: "en" });
});

describe("Composer", () => {
  it("sends on Enter and clears the input", async () => {
    const { client, box } = setUp();
    await userEvent.type(box, "  hello  {Enter}");
    expect(client.send).toHaveBeenCalledExactlyOnceWith("r1", "hello");
    expect(box).toHaveValue("");
  });

  it.each([
    ["half a sente", "Message to #general"],
    ["sent{Enter}", "Reply"],
  ])("gives a thread that loads after typing %j the focus only if idle", async (keys, focused) => {
    const { chat, box } = setUp();
    await userEvent.type(box, keys);
    render(
      <ChatProvider value={chat}>
        <Composer room={room({ roomId: "r1" })} rootSeq={1} />
      </ChatProvider>,
    );
    expect(screen.getByRole("textbox", { name: focused })).toHaveFocus();
  });

  it("inserts a line break on Shift+Enter and sends nothing empty", async () => {
    const { client, box } = setUp();
    await userEvent.type(box, "{Enter}   {Enter}");
    await userEvent.clear(box);
    await userEvent.keyboard("one{Shift>}{Enter}{/Shift}two");
    expect(client.send).not.toHaveBeenCalled();
    expect(box).toHaveValue("one\ntwo");
    await userEvent.keyboard("{Enter}");
    expect(client.send).toHaveBeenCalledExactlyOnceWith("r1", "one\ntwo");
  });

  it("inserts a line break on Enter on a phone", async () => {
    const desktop = matchMedia("");
    vi.spyOn(globalThis, "matchMedia").mockImplementation((query) => ({
      ...desktop,
      matches: query === "(pointer: coarse)",
    }));
    const { client, box } = setUp();
    await userEvent.type(box, "one{Enter}two");
    click("Send");
    expect(client.send).toHaveBeenCalledExactlyOnceWith("r1", "one\ntwo");
  });

  it("does not send on the Enter that commits an IME composition", () => {
    const { client, box } = setUp();
    fireEvent.compositionStart(box);
    fireEvent.change(box, { target: { value: "日本" } });
    fireEvent.keyDown(box, { key: "Enter", keyCode: 229, isComposing: true });
    fireEvent.compositionEnd(box);
    expect(client.send).not.toHaveBeenCalled();
    expect(box).toHaveValue("日本");
  });

  it("does not send when compositionend precedes the keydown", () => {
    const { client, box } = setUp();
    fireEvent.compositionStart(box);
    fireEvent.change(box, { target: { value: "日本" } });
    const end = createEvent.compositionEnd(box);
    Object.defineProperty(end, "timeStamp", { value: 5000 });
    fireEvent(box, end);
    const press = (timeStamp: number, keyCode = 13) => {
      const event = createEvent.keyDown(box, { key: "Enter", keyCode });
      Object.defineProperty(event, "timeStamp", { value: timeStamp });
      fireEvent(box, event);
    };
    press(5001, 229);
    press(5002);
    expect(client.send).not.toHaveBeenCalled();
    press(5400);
    expect(client.send).toHaveBeenCalledExactlyOnceWith("r1", "日本");
  });

  it("does not send blank text", async () => {
    const { client, box } = setUp();
    await userEvent.type(box, "   {Enter}");
    expect(client.send).not.toHaveBeenCalled();
    expect(screen.getByRole("button", { name: "Send" })).toBeDisabled();
  });

  it("keeps one draft per room", async () => {
    const first = setUp("r1");
    await userEvent.type(first.box, "not yet");
    first.view.unmount();
    const second = setUp("r2");
    expect(second.box).toHaveValue("");
    second.view.unmount();
    const again = setUp("r1");
    expect(again.box).toHaveValue("not yet");
    await userEvent.type(again.box, "{Enter}");
    again.view.unmount();
    expect(setUp("r1").box).toHaveValue("");
  });

  it("sends the stored options and files, and then hides the Enter hint", async () => {
    new Drafts(SELF).update("r1", { confirm: true, files: [file("7")] });
    const { client, box } = setUp();
    expect(screen.getByText(/Enter to send/)).toBeInTheDocument();
    await userEvent.type(box, "closed{Enter}");
    const options = expect.objectContaining({ confirm: true, files: [file("7")] });
    expect(client.send).toHaveBeenCalledExactlyOnceWith("r1", "closed", options);
    expect(new Drafts(SELF).details("r1")).toEqual({});
    expect(screen.queryByText(/Enter to send/)).toBeNull();
  });

  it("counts code points and rejects text that is too long", () => {
    const { client, store, box } = setUp();
    act(() => store.setState({ maxContent: 5 }));
    fireEvent.change(box, { target: { value: "👍👍👍👍👍" } });
    expect(screen.getByText("0 characters left")).toBeInTheDocument();
    fireEvent.change(box, { target: { value: "👍👍👍👍👍👍👍" } });
    expect(screen.getByRole("alert")).toHaveTextContent("2 characters over the limit");
    fireEvent.keyDown(box, { key: "Enter", keyCode: 13 });
    expect(client.send).not.toHaveBeenCalled();
    expect(codePoints("a👍\n")).toBe(3);
  });

  it("keeps the text when the outbox is full", async () => {
    const { client, box } = setUp();
    client.send.mockImplementation(() => {
      throw new OutboxFullError("full");
    });
    await userEvent.type(box, "hello{Enter}");
    expect(box).toHaveValue("hello");
    expect(screen.getByRole("alert")).toBeInTheDocument();
  });

  it("sanitizes pasted text", async () => {
    const { client, box } = setUp();
    await userEvent.click(box);
    await userEvent.paste("a\vb\fc\x85d\u2028e\u2029f\0g\ud83d");
    expect(box).toHaveValue("a\nb\nc\nd\ne\nfg\ufffd");
    fireEvent.change(box, { target: { value: "dropped\0 \udc00" } });
    await userEvent.keyboard("{Enter}");
    expect(client.send).toHaveBeenCalledExactlyOnceWith("r1", "dropped \ufffd");
  });

  it("sanitizes a stored draft and removes it after sending", async () => {
    new Drafts(SELF).put("r1", "old\0\vdraft");
    const { client, box } = setUp();
    expect(box).toHaveValue("old\ndraft");
    await userEvent.type(box, "{Enter}");
    expect(client.send).toHaveBeenCalledExactlyOnceWith("r1", "old\ndraft");
    expect(new Drafts(SELF).keys()).toEqual([]);
  });

  it("explains an empty code block and keeps the text", () => {
    const { client, box } = setUp();
    fireEvent.change(box, { target: { value: "```\n```" } });
    fireEvent.submit(box);
    expect(screen.getByRole("alert")).toHaveTextContent("A code block is empty.");
    expect(box).toHaveValue("```\n```");
    expect(client.send).not.toHaveBeenCalled();
  });

  it("sends typing indicators", async () => {
    const { client, box } = setUp();
    await userEvent.type(box, "ab");
    expect(client.typing).toHaveBeenLastCalledWith("r1", true);
    await userEvent.clear(box);
    expect(client.typing).toHaveBeenLastCalledWith("r1", false);
    await userEvent.type(box, "c{Enter}");
    expect(client.typing).toHaveBeenLastCalledWith("r1", false);
  });

  it("inserts a line break on Enter if the user prefers that", async () => {
    setPreferences({ enterSends: false });
    const { client, box } = setUp();
    await userEvent.type(box, "one{Enter}two");
    expect(box).toHaveValue("one\ntwo");
    expect(client.send).not.toHaveBeenCalled();
    await userEvent.type(box, "{Control>}{Enter}{/Control}");
    expect(client.send).toHaveBeenCalledExactlyOnceWith("r1", "one\ntwo");
    setPreferences({ enterSends: true });
  });

  it("suggests the members of a large room before other users", async () => {
    const { client, store, box } = setUp();
    const member = { userId: "u3", username: "ana", displayName: "Ana Maria" };
    const outsider = { userId: "u4", username: "maria", displayName: "Maria" };
    const findUsers = vi.fn(async (_: string, { roomId }: { roomId?: string }) =>
      roomId === "r1" ? [member, outsider] : [outsider, member],
    );
    Object.assign(client.api, { findUsers });
    const list = { status: "ready", byId: new Map(), complete: false } as const;
    act(() => store.setState({ members: new Map([["r1", list]]) }));

    await userEvent.type(box, "@mari");

    expect(await screen.findByRole("option", { selected: true, name: /Maria/ })).toHaveTextContent(
      "Ana Maria",
    );
  });

  it("completes a mention from part of a name", async () => {
    const { client, store, box } = setUp();
    const member = { role: "member", readSeq: 0 } as const;
    const users = [
      { userId: SELF, username: "self", displayName: "Self" },
      { userId: OTHER, username: "haru", displayName: "佐藤 はる" },
      { userId: "u3", username: "ben", displayName: "Ben Carter" },
    ];
    const byId = new Map(users.map((item) => [item.userId, { ...item, ...member }]));
    act(() =>
      store.setState({ members: new Map([["r1", { status: "ready", byId, complete: true }]]) }),
    );
    await userEvent.type(box, "はい@");
    expect(await screen.findAllByRole("option")).toHaveLength(4); // Two members, @all and @here.
    await userEvent.type(box, "har");
    expect(screen.getByRole("option", { selected: true })).toHaveTextContent("佐藤 はる");
    expect(box).toHaveAttribute("aria-activedescendant", screen.getByRole("option").id);
    await userEvent.keyboard("{Enter}");
    expect(box).toHaveValue("はい@佐藤 はる ");
    expect(client.send).not.toHaveBeenCalled();
    await userEvent.type(box, "@be{Escape}{Enter}");
    expect(client.send).toHaveBeenCalledExactlyOnceWith("r1", "はい@haru @be");
  });

  it("replaces a shortcode with its emoji", async () => {
    const { box } = setUp();
    await userEvent.type(box, "ありがとう:tada:");
    await waitFor(() => expect(box).toHaveValue("ありがとう🎉"));
    await userEvent.type(box, " :さくら");
    await screen.findAllByRole("option");
    await userEvent.keyboard("{Tab}");
    expect(box).toHaveValue("ありがとう🎉 🌸");
  });

  it("sends a long text, which is collapsed", () => {
    const { client, box } = setUp();
    const value = Array.from({ length: 80 }, (_, i) => `line ${i + 1}`).join("\n");
    fireEvent.change(box, { target: { value } });
    fireEvent.submit(box);
    expect(client.send).toHaveBeenCalledExactlyOnceWith("r1", value);
    const { container } = render(
      <div data-prose>
        <Markdown source={value} />
      </div>,
    );
    expect(container).not.toHaveTextContent("line 80");
    fireEvent.click(screen.getByRole("button", { name: /Show more/ }));
    expect(container).toHaveTextContent("line 80");
  });

  /** Submits a message whose upload is still running, and a second message. */
  async function sendDuringUpload(pasted = new File(["x"], "花見.txt")) {
    const page = setUp("r1", ComposerArea);
    const upload = { resolve: (_: Attachment) => {}, reject: (_: Error) => {} };
    page.files.send.mockReturnValueOnce(
      new Promise((resolve, reject) => Object.assign(upload, { resolve, reject })),
    );
    fireEvent.paste(page.box, { clipboardData: { files: [pasted], getData: () => "" } });
    await userEvent.type(page.box, "look{Enter}second{Enter}third");
    await screen.findByText("Sends when the upload finishes");
    const sent = () =>
      page.client.send.mock.calls.map(([, text, options]) => [text, options?.files]);
    return { ...page, upload, sent };
  }

  it("empties the input during an upload, and sends the messages in order", async () => {
    const { box, upload, sent } = await sendDuringUpload();
    expect(box).toHaveValue("third");
    expect(screen.getByRole("list", { name: "Waiting to be sent" })).toHaveTextContent(
      /look.*花見.*second/,
    );
    expect(sent()).toEqual([]);

    await act(async () => upload.resolve(file("7")));

    expect(sent()).toEqual([
      ["look", [file("7")]],
      ["second", undefined],
    ]);
    expect(screen.queryByText("花見.txt")).toBeNull();
    expect(box).toHaveValue("third");
  });

  it.each([
    ["Exceeds the file size limit", new ProblemError(413, "too_large", "", undefined)],
    [
      "This file type is not allowed.",
      Object.assign(new ProblemError(422, "invalid", "", undefined), { reason: "file_type" }),
    ],
  ])("offers a sent recording for download if it is rejected: %s", async (text, error) => {
    vi.spyOn(URL, "createObjectURL").mockReturnValue("blob:recording");
    const recording = new File(["x"], "voice-message-1.weba", { type: "audio/webm" });
    const { upload, sent } = await sendDuringUpload(recording);

    await act(async () => upload.reject(error));

    await screen.findByText(text);
    expect(await screen.findByRole("link", { name: /^Download voice-message/ })).toBeVisible();
    expect(sent()).toEqual([["second", undefined]]);
  });

  it("returns the text of a cancelled upload to the input", async () => {
    const { box, sent } = await sendDuringUpload();
    await userEvent.click(screen.getByRole("button", { name: "Remove 花見.txt" }));
    expect(box).toHaveValue("third\nlook");
    expect(box).toHaveFocus();
    expect(screen.queryByText("花見.txt")).toBeNull();
    expect(sent()).toEqual([["second", undefined]]);
  });

  it("keeps a message whose upload has failed, and resends it on request", async () => {
    const { box, upload, sent } = await sendDuringUpload();
    upload.reject(new ProblemError(500, "internal", "", undefined));
    await userEvent.click(await screen.findByRole("button", { name: "Resend" }));
    await waitFor(() => expect(sent().at(-1)).toEqual(["look", [file("花見.txt")]]));
    expect(box).toHaveValue("third");
  });

  it("accepts files dropped anywhere, up to the per-message limit", async () => {
    const { client, files, box } = setUp();
    const many = Array.from({ length: 11 }, (_, index) => new File(["x"], `${index}.txt`));
    const dropped = { dataTransfer: { types: ["Files"], files: many } };
    fireEvent.dragOver(document.body, dropped);
    expect(screen.getByText("Upload to #general")).toBeVisible();
    fireEvent.dragLeave(document.body, dropped);
    expect(screen.queryByText("Upload to #general")).toBeNull();
    fireEvent.dragOver(document.body, dropped);
    expect(fireEvent.drop(document.body, dropped)).toBe(false);
    expect(screen.queryByText("Upload to #general")).toBeNull();
    expect(screen.getByRole("alert")).toHaveTextContent("up to 10 files");
    await userEvent.click(await screen.findByRole("button", { name: "Remove 3.txt" }));
    expect(box).toHaveFocus();
    expect(files.remove).toHaveBeenCalledExactlyOnceWith("3.txt");
    fireEvent.submit(box);
    const [, content, options] = client.send.mock.lastCall ?? [];
    expect(content).toBe("");
    expect(options?.files).toHaveLength(9);
  });

  it("reports a file that is too large", async () => {
    const { files, box } = setUp();
    files.send.mockRejectedValueOnce(new ProblemError(413, "too_large", "too large", undefined));
    const dropped = { files: [new File(["x"], "film.mp4")], getData: () => "" };
    fireEvent.paste(box, { clipboardData: dropped });
    expect(await screen.findByText("Exceeds the file size limit")).toBeInTheDocument();
    expect(screen.getByRole("button", { name: "Send" })).toBeDisabled();
  });
});

function file(fileId: string): Attachment {
  return { fileId, name: `${fileId}.txt`, contentType: "text/plain", size: 1 };
}
