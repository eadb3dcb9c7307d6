import type { FollowedThread, Message, PendingChange } from "@kodama/client";
import { expect, test, vi } from "vitest";
import { until } from "../../../../../testing/until";
import { message, OTHER, SELF } from "../../../test/values";
import { MentionStore, mentionsUser } from "./mentions";
import { Refresher } from "./refresher";
import { SavedMessageStore } from "./saved";
import { ThreadStore } from "./threads";

/** Runs waiting tasks only on `flush`. */
const manual = () =>
  new Refresher(
    () => true,
    () => undefined,
  );
const seqs = (list: { readonly items: readonly Message[] }) => list.items.map(({ seq }) => seq);

function openSaved(refresher = manual()) {
  const pending: Pick<PendingChange, "roomId" | "seq" | "deed">[] = [];
  const changes = {
    save: vi.fn(),
    unsave: vi.fn(),
    pending: { get: () => pending, subscribe: () => () => undefined },
  };
  const api = {
    myState: vi.fn(),
    restoreSavedMessage: vi.fn(),
    savedMessages: vi.fn(async () => ({ messages: [message(1)] })),
  };
  return { api, changes, pending, saved: new SavedMessageStore(api, changes as never, refresher) };
}

test("a saved message appears immediately at the top", async () => {
  const { changes, saved } = openSaved();
  await saved.list.load();
  saved.toggle(message(2));
  expect(seqs(saved.list)).toEqual([2, 1]);
  expect(changes.save).toHaveBeenCalledWith(message(2));
  saved.toggle(message(1));
  expect(changes.unsave).toHaveBeenCalledWith(message(1));
  expect(seqs(saved.list)).toEqual([2]);
});

test("waiting for a list does not supersede a load in flight", async () => {
  const refresher = manual();
  const { api, saved } = openSaved(refresher);
  saved.list.loadSoon();
  refresher.flush();
  await saved.list.loadIfMissing();
  expect(seqs(saved.list)).toEqual([1]);
  expect(api.savedMessages).toHaveBeenCalledOnce();
});

test("pending saves and removals survive a reload of the list", async () => {
  const { pending, saved } = openSaved();
  await saved.list.load();
  saved.toggle(message(2));
  pending.push({ roomId: "r1", seq: 2, deed: { kind: "save", messageId: message(2).messageId } });
  await saved.list.load();
  expect(seqs(saved.list)).toEqual([2, 1]);
  pending.push({ roomId: "r1", seq: 1, deed: { kind: "unsave", messageId: message(1).messageId } });
  await saved.list.load();
  expect(seqs(saved.list)).toEqual([2]);
});

test("a saved message shows its latest edit", async () => {
  const { saved } = openSaved();
  await saved.list.load();
  saved.changed(message(1, { content: "new", rev: 1 }));
  saved.changed(message(7, { rev: 2 }));
  expect(saved.list.items).toEqual([message(1, { content: "new", rev: 1 })]);
});

test("a saved message that is deleted while the list loads is not shown", async () => {
  const { saved } = openSaved();
  const loading = saved.list.load();
  saved.changed(message(1, { messageType: "deleted", rev: 1 }));
  await loading;
  expect(saved.list.items).toEqual([]);
});

test("a missing list waits for the load in flight", async () => {
  const { api, saved } = openSaved();
  void saved.list.load();
  await saved.list.loadIfMissing();
  expect(seqs(saved.list)).toEqual([1]);
  expect(api.savedMessages).toHaveBeenCalledOnce();
});

test("a missing list repeats a load that fails", async () => {
  const { api, saved } = openSaved();
  api.savedMessages.mockRejectedValueOnce(new Error("offline"));
  void saved.list.load();
  await saved.list.loadIfMissing();
  expect(seqs(saved.list)).toEqual([1]);
});

test("only the server decides who is mentioned", () => {
  const byServer = (userId?: string) =>
    message(1, { content: "@self", mentions: [{ from: 0, to: 2, ...(userId && { userId }) }] });
  expect(mentionsUser(byServer(SELF), SELF)).toBe(true);
  expect(mentionsUser(byServer(), SELF)).toBe(true);
  expect(mentionsUser(byServer(OTHER), SELF)).toBe(false);
  expect(mentionsUser({ ...byServer(), userId: SELF }, SELF)).toBe(false);
  expect(mentionsUser(message(1, { content: "`@self`" }), SELF)).toBe(false);
});

test("mentions are added live and removed when an edit drops them", async () => {
  const named = { mentions: [{ from: 0, to: 5, userId: SELF }] };
  const api = {
    myState: vi.fn(),
    mentions: vi.fn(async () => ({ messages: [message(1, named)] })),
  };
  const refresher = manual();
  const mentions = new MentionStore(api, SELF, refresher);
  mentions.changed(message(2));
  mentions.changed(message(3, { mentions: [{ from: 0, to: 4 }], userId: SELF }));
  refresher.flush();
  expect(api.mentions).not.toHaveBeenCalled();
  mentions.changed(message(1, named));
  refresher.flush();
  await until(() => expect(seqs(mentions.list)).toEqual([1]));
  mentions.changed(message(1, { rev: 1, content: "never mind" }));
  expect(seqs(mentions.list)).toEqual([]);
});

test("a thread with a new reply moves to the top with its unread count", async () => {
  const thread = (seq: number): FollowedThread => ({
    message: message(seq),
    unread: 0,
    readSeq: 5,
  });
  const api = { list: vi.fn(async () => ({ threads: [thread(1), thread(2)] })) };
  const pending = { get: () => [] };
  const changes = { follow: vi.fn(), unfollow: vi.fn(), pending } as never;
  const refresher = manual();
  const threads = new ThreadStore({ threads: api } as never, changes, refresher);
  await threads.list.load();
  const answered = [{ ...thread(2), unread: 1 }, thread(1)];
  api.list.mockResolvedValue({ threads: answered });
  threads.list.loadSoon();
  refresher.flush();
  await until(() => expect(threads.list.items).toEqual(answered));
  threads.read("r1", 2, 6);
  expect(threads.list.items[0]).toEqual({ ...thread(2), readSeq: 6 });
  threads.follow(message(2), false);
  expect(threads.list.items.map((thread) => thread.message.seq)).toEqual([1]);
  threads.follow(message(2), true);
  expect(threads.list.items.map((thread) => thread.message.seq)).toEqual([2, 1]);
  threads.follow(message(2), false);
  threads.changed(message(1, { rev: 3 }));
  expect(threads.list.items[0]?.message.rev).toBe(3);
});
