import "fake-indexeddb/auto";
import { Blob, File } from "node:buffer";
import type { Attachment, SendOptions, UploadOptions } from "@kodama/client";
import {
  Database,
  LocalLocks,
  NetworkError,
  OutboxFullError,
  ProblemError,
  promisifyRequest,
} from "@kodama/client";
import { beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { until } from "../../../../../testing/until";
import { SELF } from "../../../test/values";
import { Drafts } from "../drafts/drafts";
import { QueuedMessages } from "./queuedMessages";
import { SendQueue } from "./sendQueue";
import { UploadStorage } from "./uploadStorage";
import { type UploadContext, Uploads } from "./uploads";

type Send = (roomId: string, file: globalThis.File, options: UploadOptions) => Promise<Attachment>;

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
    api: {
      files: {
        send: vi.fn(send),
        remove: vi.fn(async () => undefined),
        giveUp: async () => undefined,
      },
    },
  };
  const notify = vi.fn();
  const drafts = new Drafts(userId);
  const queued = new QueuedMessages(drafts.storage);
  const context = { client, drafts, queued, notify } as unknown as UploadContext;
  const uploads = new Uploads(context);
  const queue = new SendQueue(context, uploads);
  return {
    ...{ uploads, queue, queued, client, notify, drafts },
    at: (place: string) => uploads.batches.getState().get(place),
    post: (threadSeq?: number) => queue.sendWithFiles("r1", "look", { threadSeq }),
    sent: () => client.send.mock.calls.map(([, content]) => content),
    states: () => queued.all.map(({ content, state }) => `${content}: ${state}`),
    start: () => onTestFinished(queue.start()),
  };
}

/** A tab whose uploads finish when the test says so. */
function slowPage() {
  const finish: ((file: Attachment) => void)[] = [];
  return { ...page(() => new Promise((resolve) => finish.push(resolve))), finish };
}

/** An upload that never completes and rejects when aborted. */
const never: Send = (_, __, { onUpload, signal }) =>
  new Promise((_resolve, reject) => {
    onUpload?.("/rooms/5/uploads/7");
    signal?.addEventListener("abort", () => reject(signal.reason));
  });

beforeEach(() => {
  localStorage.clear();
  vi.stubGlobal("indexedDB", new IDBFactory());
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
    const { uploads, at, post, states } = page(
      () => Promise.reject(Object.assign(new ProblemError(503, "busy", "", 10_000), { reason })),
      "77",
    );
    uploads.add("r1", "r1", [plan()]);
    post();

    await until(() => expect(at("r1")?.uploads[0]?.reason).toBe(reason));
    expect(at("r1")?.uploads[0]?.failure).toBeUndefined();
    expect(states()).toEqual(["look: waiting"]);
    await uploads.clear();
  });

  it("keeps the order of a conversation, and does not delay the others", async () => {
    const { uploads, queue, client, finish, post, sent, states, at, drafts } = slowPage();
    uploads.add("r1", "r1", [plan()]);
    post();
    uploads.add("r1", "r1", [plan()]);
    queue.sendWithFiles("r1", "small", {});
    queue.send("r1", "text");
    uploads.add("r1", "r1", [plan()]);
    queue.send("r1", "reply", { threadSeq: 3 });
    queue.send("r2", "elsewhere");
    finish[1]?.(attachment("8"));
    finish[2]?.(attachment("9"));
    await until(() => expect(drafts.details("r1").files).toEqual([attachment("9")]));
    expect(sent()).toEqual(["reply", "elsewhere"]);
    expect(await uploads.countUnfinished()).toBe(3);

    finish[0]?.(attachment("7"));

    await until(() => expect(states()).toEqual([]));
    expect(client.send.mock.calls.slice(2).map(([, text, { files }]) => [text, files])).toEqual([
      ["look", [attachment("7")]],
      ["small", [attachment("8")]],
      ["text", undefined],
    ]);
    expect(at("r1")?.uploads).toMatchObject([{ attachment: attachment("9") }]);
    await uploads.clear();
  });

  it("queues another tab's message behind an upload, and sends each once", async () => {
    const here = slowPage();
    const there = page(never);
    const deliverEvents = () => dispatchEvent(new StorageEvent("storage"));
    here.start();
    there.start();
    here.uploads.add("r1", "r1", [plan()]);
    here.post();
    await here.uploads.saved;
    deliverEvents();
    there.queue.send("r1", "text");
    deliverEvents();

    here.finish[0]?.(attachment("7"));
    await until(() => expect(here.states()).toEqual([]));
    deliverEvents();

    expect([here.sent(), there.sent(), there.states()]).toEqual([["look", "text"], [], []]);
    await Promise.all([here.uploads.clear(), there.uploads.clear()]);
  });

  it("moves a message back to the draft, with its options and running uploads", async () => {
    const { uploads, queue, queued, drafts, finish, sent } = slowPage();
    uploads.add("r1", "r1", [plan(), plan()]);
    queue.sendWithFiles("r1", "look", { quoteSeq: 4 });
    finish[0]?.(attachment("7"));
    await until(() => expect(queued.all[0]?.files[0]?.attachment).toBeDefined());

    queue.restore(queued.all[0]?.clientId ?? "");
    finish[1]?.(attachment("8"));

    const details = { quoteSeq: 4, files: [attachment("7"), attachment("8")] };
    await until(() => expect(drafts.details("r1")).toEqual(details));
    expect([drafts.get("r1"), queued.all, sent()]).toEqual(["look", [], []]);
    await uploads.clear();
  });

  it("keeps a message that the outbox does not accept", async () => {
    const { uploads, client, post, states } = page(async () => attachment("7"));
    client.send.mockImplementation(() => {
      throw new OutboxFullError("full");
    });
    uploads.add("r1", "r1", [plan()]);
    post();
    await until(() => expect(states()).toEqual(["look: failed"]));
    await uploads.clear();
  });

  it("sends a message again if the page closed before the outbox had stored it", async () => {
    // The page also closes before it has stored the result of the upload.
    const update = vi.spyOn(UploadStorage.prototype, "update").mockResolvedValue();
    const before = page(async () => attachment("7"));
    before.client.kept = () => new Promise(() => undefined);
    before.uploads.add("r1", "r1", [plan()]);
    before.post();
    await until(() => expect(before.states()).toEqual(["look: sent"]));
    await before.uploads.close();
    update.mockRestore();

    const after = page(never);
    after.start();

    await until(() => expect(after.states()).toEqual([]));
    expect(after.client.send.mock.calls).toEqual(before.client.send.mock.calls);
    expect(after.uploads.inComposer("r1")).toEqual([]);
    await after.uploads.clear();
  });

  it("sends a waiting message that 0.5.0 has stored", async () => {
    const before = page(never);
    before.drafts.put("r1", "look");
    before.uploads.add("r1", "r1", [plan()]);
    await before.uploads.close();
    const database = new Database(indexedDB, "kodama-files", () => undefined);
    const transaction = await database.begin(["states", "letters"], "readwrite");
    const [{ owner }] = await promisifyRequest(transaction.objectStore("states").getAll());
    const message = { content: "look", options: {}, count: 1, clientId: "c1" };
    transaction.objectStore("letters").put({ ...message, userId: SELF, owner, place: "r1" });

    const after = page(async () => attachment("8"));
    after.start();

    await until(() => expect(after.client.send).toHaveBeenCalledOnce());
    const options = { clientId: "c1", files: [attachment("8")] };
    expect(after.client.send).toHaveBeenCalledWith("r1", "look", options);
    expect(after.drafts.keys()).toEqual([]);
    await after.uploads.clear();
  });

  it("resumes an upload after a reload", async () => {
    const before = page(never);
    before.uploads.add("r1/3", "r1", [plan()]);
    before.post(3);
    before.queue.send("r1", "second", { threadSeq: 3 });
    before.drafts.put("r1/3", "a draft");
    await until(() => expect(before.at("r1/3")?.uploads[0]?.upload).toBeDefined());
    const { clientId } = before.queued.all[0] ?? {};
    await before.uploads.close();

    const after = page(async () => attachment("8"));
    after.start();
    after.queue.send("r1", "third", { threadSeq: 3 });

    await until(() => expect(after.states()).toEqual([]));
    expect(after.sent()).toEqual(["look", "second", "third"]);
    expect(after.drafts.get("r1/3")).toBe("a draft");
    const [roomId, file, options] = after.client.api.files.send.mock.lastCall ?? [];
    expect([roomId, file?.name, file?.size]).toEqual(["r1", "花見.txt", 9]);
    expect(options?.upload).toBe("/rooms/5/uploads/7");
    const sent = { threadSeq: 3, clientId, files: [attachment("8")] };
    expect(after.client.send).toHaveBeenCalledWith("r1", "look", sent);
    await after.uploads.close();

    const last = page(never);
    last.uploads.resume();
    await last.uploads.close();
    expect(last.client.api.files.send).not.toHaveBeenCalled();
  });

  it.each(["too large", "without IndexedDB"])(
    "keeps the text of a message whose file was lost on reload: %s",
    async (cause) => {
      if (cause === "without IndexedDB") {
        vi.stubGlobal("indexedDB", undefined);
      }
      const before = page(never);
      const video = plan();
      Object.defineProperty(video, "size", { value: 1e9 });
      before.uploads.add("r1", "r1", [plan(), video]);
      before.post();
      before.queue.send("r1", "second");
      await before.uploads.close();

      const after = page(async () => attachment("8"));
      after.start();

      await until(() => expect(after.states()).toEqual(["look: failed"]));
      expect(after.sent()).toEqual(["second"]);
      await after.uploads.clear();
    },
  );

  it("uploads a file again if it expired before the message was sent", async () => {
    vi.useFakeTimers({ toFake: ["Date"] });
    let arrive: (file: Attachment) => void = () => undefined;
    const { uploads, client, post } = page(never);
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
    post();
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

  it("shows a notice for a failed upload, and keeps its message after a reload", async () => {
    const { uploads, client, notify, at, post } = page(async () => {
      throw new ProblemError(413, "too_large", "too large", undefined);
    });
    uploads.add("r1", "r1", [plan()]);
    post();
    await until(() => expect(notify).toHaveBeenCalledOnce());
    expect(at("r1")).toMatchObject({ uploads: [{ failure: "tooLarge" }] });
    expect(client.send).not.toHaveBeenCalled();
    await uploads.close();

    const after = page(async () => attachment("8"));
    after.start();
    await until(() => expect(after.at("r1")?.uploads[0]?.attachment).toBeDefined());
    expect([after.states(), after.sent()]).toEqual([["look: failed"], []]);
    await after.uploads.clear();
  });

  it.each([
    { others: [], files: undefined },
    { others: [plan()], files: [attachment("7")] },
  ])("sends a message without its unreadable file", async ({ others, files }) => {
    const { uploads, client, notify, at, post } = page(async () => attachment("7"));
    client.api.files.send.mockRejectedValueOnce(new DOMException("gone", "NotFoundError"));
    uploads.add("r1", "r1", [plan(), ...others]);
    post();

    await until(() => expect(client.send).toHaveBeenCalledOnce());
    expect(client.send).toHaveBeenCalledWith("r1", "look", { clientId: expect.any(String), files });
    expect(notify).toHaveBeenCalledExactlyOnceWith(expect.stringContaining("cannot be read"));
    await until(() => expect(at("r1")).toBeUndefined());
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
