import { message, SELF } from "@kodama/chat/testing";
import {
  NetworkError,
  ProblemError,
  type SearchResult,
  type SearchResultPage,
} from "@kodama/client";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { MessageSearch } from "./messageSearch";

interface SearchRequest {
  readonly text: string;
  readonly cursor: string | undefined;
  readonly sort: string | undefined;
  answer(page: SearchResultPage): Promise<void>;
  fail(error: Error): Promise<void>;
}

beforeEach(() => void vi.useFakeTimers());
afterEach(() => {
  vi.useRealTimers();
  localStorage.clear();
});

/** Sets up a fake server that responds when the test triggers it. */
function open() {
  const requests: SearchRequest[] = [];
  const api = {
    search: vi.fn((text: string, { cursor, sort }: { cursor?: string; sort?: string } = {}) => {
      let resolve: (page: SearchResultPage) => void;
      let reject: (error: Error) => void;
      const promise = new Promise<SearchResultPage>((...ends) => {
        [resolve, reject] = ends;
      });
      const settled = async (act: () => void) => {
        act();
        await vi.advanceTimersByTimeAsync(0);
      };
      requests.push({
        text,
        cursor,
        sort,
        answer: (page) => settled(() => resolve(page)),
        fail: (error) => settled(() => reject(error)),
      });
      return promise;
    }),
  };
  const search = new MessageSearch(api as never, SELF);
  const seqs = () => search.store.getState().messages.map(({ seq }) => seq);
  return { requests, search, seqs, texts: () => requests.map(({ text }) => text) };
}

const found = (...seqs: number[]): SearchResult[] => seqs.map((seq) => message(seq));

test("searches once the user pauses typing", async () => {
  const { search, texts } = open();
  for (const text of ["h", "ha", "han"]) {
    search.setText(text);
    await vi.advanceTimersByTimeAsync(100);
  }
  expect(texts()).toEqual([]);
  await vi.advanceTimersByTimeAsync(100);
  search.setText("han ");
  await vi.advanceTimersByTimeAsync(1_000);
  expect(texts()).toEqual(["han"]);
});

test("waits longer during IME composition and uses the normal delay afterwards", async () => {
  const { search, texts } = open();
  search.setText("はなみ", true);
  await vi.advanceTimersByTimeAsync(500);
  expect(texts()).toEqual([]);
  search.setText("花見", true);
  search.setText("花見");
  await vi.advanceTimersByTimeAsync(200);
  expect(texts()).toEqual(["花見"]);
});

test("results stay incomplete until the next search if any page was incomplete", async () => {
  const { requests, search, seqs } = open();
  search.setText("a");
  await vi.advanceTimersByTimeAsync(200);
  await requests[0]?.answer({ messages: found(9), nextCursor: "9", incomplete: true });
  search.loadMore();
  await requests[1]?.answer({ messages: found(3) });
  expect(seqs()).toEqual([9, 3]);
  expect(search.store.getState().incomplete).toBe(true);

  search.setText("ab");
  await vi.advanceTimersByTimeAsync(200);
  await requests[2]?.answer({ messages: found(9) });
  expect(search.store.getState().incomplete).toBe(false);
});

test("ignores a stale response", async () => {
  const { requests, search, seqs } = open();
  search.setText("a");
  await vi.advanceTimersByTimeAsync(200);
  search.setText("ab");
  await vi.advanceTimersByTimeAsync(200);
  await requests[1]?.answer({ messages: found(2) });
  await requests[0]?.answer({ messages: found(1) });
  expect(seqs()).toEqual([2]);
  search.setText("");
  expect(seqs()).toEqual([]);
});

test("appends further pages without duplicates", async () => {
  const { requests, search, seqs } = open();
  search.setText("a");
  await vi.advanceTimersByTimeAsync(200);
  search.loadMore();
  await requests[0]?.answer({ messages: found(5, 4), nextCursor: "x" });
  search.loadMore();
  search.loadMore();
  expect(requests).toHaveLength(2);
  expect(requests[1]?.cursor).toBe("x");
  await requests[1]?.answer({ messages: found(4, 3) });
  expect(seqs()).toEqual([5, 4, 3]);
  search.loadMore();
  expect(requests).toHaveLength(2);
  search.setView({ sort: "best" });
  expect(requests[2]).toMatchObject({ sort: "best", cursor: undefined });
});

test("retries a failed request from the same cursor", async () => {
  const { requests, search, seqs } = open();
  search.setText("a");
  await vi.advanceTimersByTimeAsync(200);
  await requests[0]?.fail(new NetworkError("away"));
  expect(search.store.getState().failure).toBeInstanceOf(NetworkError);
  search.retry();
  await requests[1]?.answer({ messages: found(2), nextCursor: "x" });
  search.loadMore();
  await requests[2]?.fail(new NetworkError("away"));
  search.retry();
  expect(requests[3]?.cursor).toBe("x");
  await requests[3]?.answer({ messages: found(1) });
  expect(seqs()).toEqual([2, 1]);
  search.retry();
  expect(requests).toHaveLength(4);
});

test("a query with only punctuation returns no results and no error", async () => {
  const { requests, search } = open();
  search.setText("- -");
  await vi.advanceTimersByTimeAsync(200);
  await requests[0]?.fail(new ProblemError(422, "invalid", "nothing to look for", undefined));
  expect(search.store.getState()).toMatchObject({ failure: null, searching: false, found: "- -" });
});

test("updates edited results and removes deleted ones", async () => {
  const { requests, search, seqs } = open();
  search.setText("a");
  await vi.advanceTimersByTimeAsync(200);
  const [message, two] = found(2, 1) as [SearchResult, SearchResult];
  await requests[0]?.answer({ messages: [{ ...message, matches: [[0, 1]] }, two] });
  search.changed({ ...message, rev: 1, pinnedAt: "2026-12-01T00:00:00.000Z" });
  expect(search.store.getState().messages[0]?.matches).toEqual([[0, 1]]);
  search.changed({ ...message, rev: 2, content: "something else" });
  expect(search.store.getState().messages[0]?.matches).toBeUndefined();
  search.changed({ ...two, rev: 3, messageType: "deleted", content: "—" });
  expect(seqs()).toEqual([2]);
});

test("keeps the close matches of the first page, and the threads of every page", async () => {
  const { requests, search } = open();
  const seqsOf = (list: "closeMatches" | "threads" | "context") =>
    search.store.getState()[list].map(({ seq }) => seq);
  const fileMatches = [{ fileId: "f", excerpt: "a", matches: [] }];
  search.setView({ text: "a" });
  const closeMatches = [{ ...message(7), fileMatches }, ...found(6, 5)];
  await requests[0]?.answer({
    messages: found(9),
    closeMatches,
    threads: found(1),
    context: found(1, 4),
    nextCursor: "x",
  });
  search.loadMore();
  await requests[1]?.answer({ messages: found(6), closeMatches: [], threads: found(1, 2) });
  expect(seqsOf("closeMatches")).toEqual([7, 5]);
  expect(seqsOf("threads")).toEqual([1, 2]);

  search.changed(message(7, { rev: 1, content: "edited" }));
  search.changed(message(5, { rev: 2, messageType: "deleted" }));
  search.changed(message(1, { rev: 3, messageType: "deleted" }));
  expect(search.store.getState().closeMatches).toMatchObject([{ content: "edited", fileMatches }]);
  expect(seqsOf("threads")).toEqual([2]);
  expect(seqsOf("context")).toEqual([4]);
});

test("stores recent searches on this device, newest first", () => {
  const { search } = open();
  for (let i = 1; i <= 10; i++) {
    search.recent.add(`search ${i}`);
  }
  search.recent.add(" search 5 ");
  search.recent.remove("search 9");
  const again = open().search.recent;
  expect(again.store.getState()).toEqual([5, 10, 8, 7, 6, 4, 3].map((i) => `search ${i}`));
  again.clear();
  expect(open().search.recent.store.getState()).toEqual([]);
});
