import { parseRoute, pathOf, type Route } from "@kodama/ui/browser";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { until } from "../../../testing/until";
import { openLayer } from "./history";
import { navigate, previousRoute } from "./router";

const HOME = { page: "home" } as const;
const ROOM = { page: "room", roomId: "1" } as const;
const ABOUT = { ...ROOM, panel: "about" } as const;

/** Goes back and waits for the asynchronous `popstate` event. */
async function back(): Promise<void> {
  const gone = new Promise((resolve) => addEventListener("popstate", resolve, { once: true }));
  history.back();
  await gone;
}

async function at(path: string): Promise<void> {
  await until(() => expect(location.pathname).toBe(path));
}

const endings: (() => void)[] = [];
beforeEach(() => {
  history.pushState(null, "", "/");
});
afterEach(async () => {
  for (const end of endings.splice(0)) {
    end();
  }
  await until(() => expect(history.state?.layers ?? 0).toBe(0));
});

function open(close: () => void = () => undefined): () => void {
  const end = openLayer(close);
  endings.push(end);
  return end;
}

test.each<[string, Route]>([
  ["/", HOME],
  ["/r/1", ROOM],
  ["/r/1/about", ABOUT],
  ["/r/1/57", { ...ROOM, seq: 57 }],
  ["/r/1/thread/5", { ...ROOM, panel: "thread", root: 5 }],
  ["/r/1/thread/5/57", { ...ROOM, panel: "thread", root: 5, seq: 57 }],
  ["/r/a%2Fb", { page: "room", roomId: "a/b" }],
  ["/settings", { page: "settings" }],
])("parses and formats the route %s", (path, route) => {
  expect(parseRoute(path)).toEqual(route);
  expect(pathOf(route)).toBe(path);
});

test.each(["/r/%", "/r/", "/nowhere", "/r/1/nowhere", "/r/1/thread", "/r/1/0"])(
  "%s leads home",
  (path) => {
    expect(parseRoute(path)).toEqual(HOME);
  },
);

test("Back closes the dialog, then the details, then the room", async () => {
  navigate(ROOM);
  navigate(ABOUT);
  const close = vi.fn();
  open(close);

  await back();
  expect(close).toHaveBeenCalledOnce();
  expect(location.pathname).toBe("/r/1/about");
  await back();
  expect(location.pathname).toBe("/r/1");
  await back();
  expect(location.pathname).toBe("/");
});

test("Back keeps a dialog that refuses to close", async () => {
  const close = vi.fn();
  endings.push(openLayer(close, () => false));
  await back();
  expect(close).not.toHaveBeenCalled();
  expect(history.state.layers).toBe(1);
});

test("closing a dialog directly leaves no history entry", async () => {
  navigate(ROOM);
  open()();
  await until(() => expect(history.state?.layers ?? 0).toBe(0));

  await back();
  expect(location.pathname).toBe("/");
});

test("a dialog that replaces another reuses its history entry", async () => {
  navigate(ROOM);
  const closeSecond = vi.fn();
  open()();
  open(closeSecond);
  await new Promise((resolve) => setTimeout(resolve));
  expect(closeSecond).not.toHaveBeenCalled();

  await back();
  expect(closeSecond).toHaveBeenCalledOnce();
  expect(location.pathname).toBe("/r/1");
});

test("navigating closes the dialog, and Back returns to the page below it", async () => {
  const close = vi.fn();
  open(close);
  navigate(ROOM);
  await at("/r/1");
  expect(close).toHaveBeenCalledOnce();

  await back();
  expect(location.pathname).toBe("/");
  expect(history.state?.layers ?? 0).toBe(0);
});

test("up goes back only if the user came from the target", async () => {
  navigate(ROOM);
  navigate(ABOUT);
  navigate(ROOM, "up");
  await at("/r/1");
  expect(previousRoute()).toEqual(HOME);

  navigate({ page: "room", roomId: "2" });
  navigate(HOME, "up");
  await at("/");
  await back();
  expect(location.pathname).toBe("/r/1");
});
