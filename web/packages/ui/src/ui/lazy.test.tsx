import { act, fireEvent, render, screen } from "@testing-library/react";
import { type ReactNode, Suspense } from "react";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { Loading, useFailedLoads } from "./Loading";
import { lazyComponent, lazyPage } from "./lazy";

const reload = vi.fn();
const server = vi.fn<() => Promise<Response>>();

beforeEach(() => {
  reload.mockClear();
  server.mockReset();
  vi.stubGlobal("location", { reload });
  vi.stubGlobal("fetch", server);
});
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
  sessionStorage.clear();
  useFailedLoads.setState({ count: 0, needsReload: false });
});

function show(load: () => Promise<{ default: () => ReactNode }>) {
  const Part = lazyComponent(load);
  render(
    <Suspense fallback={<p>…</p>}>
      <Part />
    </Suspense>,
  );
}

test("a component renders once it has loaded", async () => {
  show(async () => ({ default: () => <p>Here</p> }));

  expect(await screen.findByText("Here")).toBeVisible();
});

test("a component that fails to load waits for the server and then reloads the page once", async () => {
  vi.useFakeTimers();
  server.mockRejectedValueOnce(new TypeError()).mockResolvedValue(new Response());
  const load = async () => Promise.reject(new TypeError("no such file"));
  show(load);
  await vi.advanceTimersByTimeAsync(1_000);
  expect(reload).not.toHaveBeenCalled();
  expect(screen.getByText("…")).toBeVisible();

  await vi.advanceTimersByTimeAsync(3_000);
  expect(reload).toHaveBeenCalledOnce();
});

test("a page renders when loaded, and synchronously afterwards", async () => {
  const Whole = lazyPage(async () => ({ default: () => <p>Here</p> }));
  const first = render(<Whole />);
  expect(first.container).toBeEmptyDOMElement();
  expect(await screen.findByText("Here")).toBeVisible();
  first.unmount();

  render(<Whole />);
  expect(screen.getByText("Here")).toBeVisible();
});

const NOT_LOADED = "This could not be loaded.";
const pass = (ms: number) => act(() => vi.advanceTimersByTimeAsync(ms));

/** Returns a loader that fails, like all requests, until `connect` is called. */
function offline() {
  vi.useFakeTimers();
  const load = vi.fn<() => Promise<{ default: () => ReactNode }>>();
  load.mockRejectedValue(new TypeError());
  server.mockRejectedValue(new TypeError());
  const connect = async () => {
    load.mockResolvedValue({ default: () => <p>Here</p> });
    server.mockResolvedValue(new Response());
    await pass(4_000);
  };
  return { load, connect };
}

test("a component that cannot be loaded shows an error and recovers without a reload", async () => {
  const { load, connect } = offline();
  const Part = lazyComponent(load);
  const onClose = vi.fn();
  render(
    <Suspense fallback={<Loading onClose={onClose} />}>
      <Part />
    </Suspense>,
  );
  await pass(1_000);
  expect(screen.getByRole("alert")).toHaveTextContent("The server cannot be reached.");
  fireEvent.click(screen.getByRole("button", { name: "Close" }));
  expect(onClose).toHaveBeenCalledOnce();

  await connect();
  expect(screen.getByText("Here")).toBeVisible();
  expect(screen.queryByRole("alert")).toBeNull();
  expect(reload).not.toHaveBeenCalled();
});

test("a page that cannot be loaded shows an error and recovers", async () => {
  const { load, connect } = offline();
  const Whole = lazyPage(load);
  render(<Whole />);
  await pass(1_000);
  expect(screen.getByRole("alert")).toHaveTextContent(NOT_LOADED);

  await connect();
  expect(screen.getByText("Here")).toBeVisible();
});

test("the reload after an upgrade is left to the user while a field holds text", async () => {
  const { load } = offline();
  server.mockResolvedValue(new Response());
  const Whole = lazyPage(load);
  render(
    <>
      <input aria-label="Name" defaultValue="typed" />
      <Whole />
    </>,
  );
  await pass(10_000);
  expect(reload).not.toHaveBeenCalled();

  fireEvent.click(screen.getByRole("button", { name: "Reload" }));
  expect(reload).toHaveBeenCalledOnce();
});
