import { NetworkError } from "@kodama/client";
import { act, fireEvent, render, renderHook, screen } from "@testing-library/react";
import { expect, test } from "vitest";
import { LanguageProvider } from "../i18n/i18n";
import { LoadStatus } from "./LoadStatus";
import { reportReconnect } from "./reconnects";
import { useLoad } from "./useLoad";
import { isEmptyList, type ResultPage, usePages } from "./usePages";

const OFFLINE = new NetworkError("offline");

/** Requests that the test completes. */
function requests<T>() {
  const calls: {
    argument: unknown;
    signal: AbortSignal;
    resolve(value: T): void;
    reject(error: Error): void;
  }[] = [];
  return {
    calls,
    load: (argument: unknown, signal: AbortSignal) =>
      new Promise<T>((resolve, reject) => calls.push({ argument, signal, resolve, reject })),
    respond: (value: T, index = -1) => act(async () => calls.at(index)?.resolve(value)),
    fail: () => act(async () => calls.at(-1)?.reject(OFFLINE)),
  };
}

function mount(options = {}) {
  const server = requests<string>();
  const hook = renderHook((id) => useLoad((signal) => server.load(id, signal), [id], options), {
    initialProps: "a",
  });
  return { ...server, ...hook };
}

test("aborts a request whose dependencies have changed, and ignores its response", async () => {
  const { calls, respond, result, rerender, unmount } = mount();
  await respond("A");
  rerender("b");
  expect(result.current).toMatchObject({ value: undefined, loading: true });
  rerender("c");
  await respond("C");
  await respond("B", 1);
  expect(result.current).toMatchObject({ value: "C", loading: false });
  unmount();
  reportReconnect();
  expect(calls.map(({ signal }) => signal.aborted)).toEqual([true, true, true]);
});

test("reloads after a reconnect, and keeps the value if that fails", async () => {
  const { respond, fail, result } = mount();
  await respond("old");
  act(reportReconnect);
  await fail();
  expect(result.current).toMatchObject({ value: "old", failure: OFFLINE });
  fireEvent.online(window);
  await respond("new");
  expect(result.current).toMatchObject({ value: "new", failure: null });
});

test("requests nothing while disabled", () => {
  const { calls, result } = mount({ enabled: false });
  reportReconnect();
  expect(calls).toEqual([]);
  expect(result.current.loading).toBe(false);
});

test("does not overwrite a saved value with an older response", async () => {
  const { respond, result } = mount();
  act(() => result.current.set("saved"));
  await respond("old");
  expect(result.current).toMatchObject({ value: "saved", loading: false });
});

test("repeats a request that was in flight during a local change", async () => {
  const { calls, respond, result, rerender } = mount({ keepPrevious: true });
  await respond("active");
  rerender("b");
  act(() => result.current.update(() => "deactivated"));
  await respond("active", 1);
  expect(result.current).toMatchObject({ value: "deactivated", loading: true });

  await respond("deactivated in b", 2);
  act(() => result.current.update((value) => `${value}!`));
  expect(result.current).toMatchObject({ value: "deactivated in b!", loading: false });
  expect(calls.map(({ argument }) => argument)).toEqual(["a", "b", "b"]);
});

function Status({ load }: { readonly load: (id: string, signal: AbortSignal) => Promise<string> }) {
  return <LoadStatus of={useLoad((signal) => load("a", signal), [load])} />;
}

test("shows a spinner, then an error with a retry button", async () => {
  const { load, respond, fail } = requests<string>();
  const { container } = render(<Status load={load} />, { wrapper: LanguageProvider });
  expect(screen.getByRole("status")).toBeVisible();
  await fail();
  expect(screen.getByRole("alert")).toBeVisible();
  fireEvent.click(screen.getByRole("button", { name: "Try again" }));
  await respond("A");
  expect(container).toBeEmptyDOMElement();
});

test("retries a failed page and appends it once", async () => {
  const { calls, load, respond, fail } = requests<ResultPage<number>>();
  const { result, rerender } = renderHook(usePages<number>, { initialProps: load });
  await fail();
  expect(isEmptyList(result.current)).toBe(false);
  act(reportReconnect);
  await respond({ items: [1], nextCursor: "next" });
  act(() => result.current.loadMore?.());
  await fail();
  expect(result.current.items).toEqual([1]);
  act(reportReconnect);
  await respond({ items: [2] });
  act(reportReconnect);
  expect(result.current.items).toEqual([1, 2]);

  rerender((cursor, signal) => load(cursor, signal));
  await fail();
  expect(result.current.items).toEqual([]);
  expect(calls.map(({ argument }) => argument)).toEqual([
    undefined,
    undefined,
    "next",
    "next",
    undefined,
  ]);
});
