import "fake-indexeddb/auto";
import { Blob, File } from "node:buffer";
import type { Attachment, SendOptions, UploadOptions } from "@kodama/client";
import { LocalLocks, NetworkError, ProblemError } from "@kodama/client";
import { beforeEach, describe, expect, it, vi } from "vitest";
import { until } from "../../../../../testing/until";
import { SELF } from "../../../test/values";
import { createChatStore } from "../../chat/store/store";
import { Drafts } from "../drafts/drafts";
import { type UploadContext, Uploads } from "./uploads";

type Send = (roomId: string, file: globalThis.File, options: UploadOptions) => Promise<Attachment>;

const pendingMessage = { content: "look", options: { inRoom: false } };
const plan = () =>
  new File(["x".repeat(9)], "花見.txt", { type: "text/plain" }) as unknown as globalThis.File;

function attachment(fileId: string): Attachment {
  return { fileId, name: "花見.txt", contentType: "text/plain", size: 9 };
}

/** Simulates one tab with a fake client. */
function page(send: Send, userId = SELF) {
  const client = {
    userId,
    send: vi.fn<(roomId: string, content: string, options: SendOptions) => void>(),
    kept: async () => undefined,
    api: { files: { send: vi.fn(send), remove: vi.fn(async () => undefined) } },
  };
  const self = { userId, username: "self", displayName: "Self" };
  const notify = vi.fn();
  const drafts = new Drafts(userId);
  const context = {
    client,
    store: createChatStore(self),
    drafts,
    notify,
  } as unknown as UploadContext;
  const uploads = new Uploads(context);
  const at = (place: string) => uploads.batches.getState().get(place);
  return { uploads, client, notify, drafts, at };
}

/** An upload that never completes and rejects when aborted. */
const never: Send = (_, __, { onUpload, signal }) =>
  new Promise((_resolve, reject) => {
    onUpload?.("/rooms/5/uploads/7");
    signal?.addEventListener("abort", () => reject(signal.reason));
  });

beforeEach(() => {
  localStorage.clear();
  // jsdom's classes cannot be stored in IndexedDB.
  vi.stubGlobal("File", File);
  vi.stubGlobal("Blob", Blob);
  const locks = new LocalLocks();
  // Emulates Web Locks, which are released when a tab closes.
  vi.stubGlobal("navigator", {
    ...{ language: "en", languages: ["en"], platform: "" },
    locks: {
      request: async (name: string, _: LockOptions, task: (lock: object | null) => unknown) => {
        const release = await locks.take(name, 0);
        return Promise.resolve(task(release ? {} : null)).finally(release);
      },
    },
  });
});

describe("Uploads", () => {
  it("keeps the file and its message during a scanner outage, with the reason", async () => {
    const reason = "scanner_unavailable";
    const { uploads, at } = page(
      () => Promise.reject(Object.assign(new ProblemError(503, "busy", "", 10_000), { reason })),
      "77",
    );
    uploads.add("5", "5", [plan()]);
    uploads.post("5", pendingMessage);

    await until(() => expect(at("5")?.uploads[0]?.reason).toBe(reason));
    expect(at("5")?.uploads[0]?.failure).toBeUndefined();
    expect(at("5")?.message).toMatchObject(pendingMessage);
    for (const upload of at("5")?.uploads ?? []) {
      uploads.remove("5", upload);
    }
  });

  it("sends the message once its files are uploaded, whichever page is open", async () => {
    let arrive: (file: Attachment) => void = () => undefined;
    const { uploads, client, drafts, at } = page(
      () =>
        new Promise((resolve) => {
          arrive = resolve;
        }),
    );
    drafts.put("r1", "look");
    const shown = vi.fn();
    drafts.subscribe(() => shown(drafts.get("r1")));
    uploads.add("r1", "r1", [plan()]);
    uploads.post("r1", pendingMessage);
    expect(client.send).not.toHaveBeenCalled();

    arrive(attachment("7"));

    await until(() => expect(client.send).toHaveBeenCalledOnce());
    const sent = { files: [attachment("7")], inRoom: false, clientId: expect.any(String) };
    expect(client.send).toHaveBeenCalledWith("r1", "look", sent);
    expect(at("r1")).toBeUndefined();
    expect(drafts.get("r1")).toBe("");
    expect(shown).toHaveBeenCalledWith("");
  });

  it("resumes an upload after a reload", async () => {
    const before = page(never);
    before.uploads.add("r1/3", "r1", [plan()]);
    before.uploads.post("r1/3", pendingMessage);
    await until(() => expect(before.at("r1/3")?.uploads[0]?.upload).toBeDefined());
    const { clientId } = before.at("r1/3")?.message ?? {};
    await before.uploads.close();

    const after = page(async () => attachment("8"));
    after.uploads.resume();

    await until(() => expect(after.client.send).toHaveBeenCalledOnce());
    const [roomId, file, options] = after.client.api.files.send.mock.lastCall ?? [];
    expect([roomId, file?.name, file?.size]).toEqual(["r1", "花見.txt", 9]);
    expect(options?.upload).toBe("/rooms/5/uploads/7");
    const sent = { inRoom: false, clientId, files: [attachment("8")] };
    expect(after.client.send).toHaveBeenCalledWith("r1", "look", sent);
    await after.uploads.close();

    const last = page(never);
    last.uploads.resume();
    await last.uploads.close();
    expect(last.client.api.files.send).not.toHaveBeenCalled();
  });

  it("does not send a message whose file was lost on reload", async () => {
    const before = page(never);
    const video = plan();
    Object.defineProperty(video, "size", { value: 1e9 });
    before.uploads.add("r1", "r1", [plan(), video]);
    before.uploads.post("r1", pendingMessage);
    await until(() => expect(before.at("r1")?.uploads[1]?.isMemoryOnly).toBe(true));
    await before.uploads.close();

    const after = page(async () => attachment("8"));
    after.uploads.resume();
    await until(() => expect(after.at("r1")?.uploads[0]?.attachment).toBeDefined());
    expect(after.at("r1")).toMatchObject({ message: undefined, uploads: [{}] });
    expect(after.client.send).not.toHaveBeenCalled();
    await after.uploads.clear();
  });

  it("does not adopt uploads over a different draft", async () => {
    const before = page(never);
    before.uploads.add("r1", "r1", [plan()]);
    before.uploads.post("r1", pendingMessage);
    await until(() => expect(before.at("r1")?.uploads[0]?.upload).toBeDefined());
    await before.uploads.close();

    const after = page(async () => attachment("8"));
    after.drafts.put("r1", "something else");
    after.uploads.resume();
    await after.uploads.close();
    expect(after.client.send).not.toHaveBeenCalled();
    expect(after.drafts.get("r1")).toBe("something else");

    const next = page(async () => attachment("8"));
    next.drafts.put("r1", "look");
    next.uploads.resume();
    await until(() => expect(next.client.send).toHaveBeenCalledOnce());
    await next.uploads.clear();
  });

  it("uploads a file again if it expired before the message was sent", async () => {
    vi.useFakeTimers({ toFake: ["Date"] });
    let arrive: (file: Attachment) => void = () => undefined;
    const { uploads, client } = page(never);
    client.api.files.send
      .mockResolvedValueOnce(attachment("7"))
      .mockImplementationOnce(
        () =>
          new Promise((resolve) => {
            arrive = resolve;
          }),
      )
      .mockResolvedValueOnce(attachment("9"));
    uploads.add("r1", "r1", [plan(), plan()]);
    uploads.post("r1", pendingMessage);
    await until(() =>
      expect(uploads.batches.getState().get("r1")?.uploads[0]?.attachment).toBeDefined(),
    );
    vi.setSystemTime(Date.now() + 48 * 3_600_000);
    arrive(attachment("8"));

    await until(() => expect(client.send).toHaveBeenCalledOnce());
    vi.useRealTimers();
    expect(client.send.mock.lastCall?.[2].files).toEqual([attachment("9"), attachment("8")]);
    await uploads.clear();
  });

  it("ignores uploads of another open tab and of other users", async () => {
    const here = page(never);
    here.uploads.add("r1", "r1", [plan()]);
    await until(() => expect(here.at("r1")?.uploads[0]?.upload).toBeDefined());

    const tab = page(never);
    const other = page(never, "u9");
    for (const { uploads } of [tab, other]) {
      uploads.resume();
      await uploads.close();
    }
    expect(tab.at("r1")).toBeUndefined();
    expect(other.at("r1")).toBeUndefined();
    await here.uploads.clear();
  });

  it("drops a stored upload that another device has sent", async () => {
    const before = page(async () => attachment("7"));
    before.uploads.add("r1", "r1", [plan()]);
    await until(() => expect(before.drafts.details("r1").files).toEqual([attachment("7")]));
    await before.uploads.close();

    const after = page(never);
    after.drafts.replace("r1", "", {});
    after.uploads.resume();
    await after.uploads.close();
    expect([after.at("r1"), after.drafts.keys()]).toEqual([undefined, []]);
    await after.uploads.clear();
  });

  it("discards all uploads on sign-out", async () => {
    const before = page(never);
    before.uploads.add("r1", "r1", [plan()]);
    await before.uploads.clear();
    localStorage.setItem(`kodama.files.${SELF}`, "1");

    const after = page(never);
    after.uploads.resume();
    await after.uploads.close();
    expect(after.at("r1")).toBeUndefined();
    expect(before.client.api.files.send.mock.lastCall?.[2].signal?.aborted).toBe(true);
  });

  it("flags a file that is too large to persist", async () => {
    const { uploads, at } = page(never);
    const video = plan();
    Object.defineProperty(video, "size", { value: 1e9 });
    uploads.add("r1", "r1", [video]);
    await until(() => expect(at("r1")?.uploads[0]?.isMemoryOnly).toBe(true));
    await uploads.clear();
  });

  it("shows a notice when a failed upload blocks a message", async () => {
    const { uploads, client, notify, at } = page(async () => {
      throw new ProblemError(413, "too_large", "too large", undefined);
    });
    uploads.add("r1", "r1", [plan()]);
    uploads.post("r1", pendingMessage);
    await until(() => expect(notify).toHaveBeenCalledOnce());
    expect(at("r1")).toMatchObject({ message: undefined, uploads: [{ failure: "tooLarge" }] });
    expect(client.send).not.toHaveBeenCalled();
  });

  it.each([
    { others: [], files: [] },
    { others: [plan()], files: [attachment("7")] },
  ])("sends a message without its unreadable file", async ({ others, files }) => {
    const { uploads, client, notify, at } = page(async () => attachment("7"));
    client.api.files.send.mockRejectedValueOnce(new DOMException("gone", "NotFoundError"));
    uploads.add("r1", "r1", [plan(), ...others]);
    uploads.post("r1", pendingMessage);

    await until(() => expect(client.send).toHaveBeenCalledOnce());
    expect(client.send).toHaveBeenCalledWith("r1", "look", expect.objectContaining({ files }));
    expect(notify).toHaveBeenCalledExactlyOnceWith(expect.stringContaining("cannot be read"));
    expect(at("r1")).toBeUndefined();
    await uploads.clear();
  });

  it("retries while offline", async () => {
    vi.useFakeTimers({ toFake: ["setTimeout"] });
    const { uploads, client, at } = page(never);
    client.api.files.send.mockRejectedValueOnce(new NetworkError("away"));
    uploads.add("r1", "r1", [plan()]);
    await vi.advanceTimersByTimeAsync(3_000);
    vi.useRealTimers();
    expect(client.api.files.send).toHaveBeenCalledTimes(2);
    expect(at("r1")?.uploads[0]?.failure).toBeUndefined();
  });
});
