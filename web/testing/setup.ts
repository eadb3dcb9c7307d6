// Tests run in Node.js. The build rejects APIs that a supported browser lacks.
/// <reference lib="es2024.promise" />
import "@testing-library/jest-dom/vitest";
import "./preload";
import { usePreferences } from "@kodama/ui/browser";
import { cleanup, configure } from "@testing-library/react";
import { afterAll, afterEach, beforeEach, expect, vi } from "vitest";
import { watchForBareText } from "./bare-text";

// APIs that jsdom lacks. They are not Vitest stubs, because tests remove all stubs together with
// their own.
Object.assign(globalThis, {
  matchMedia: (query: string) => ({
    matches: false,
    media: query,
    addEventListener: () => undefined,
    removeEventListener: () => undefined,
  }),
  ResizeObserver: class {
    observe(): void {}
    unobserve(): void {}
    disconnect(): void {}
  },
});
// jsdom runs no more frames after one was requested under fake timers, and the window is shared.
const { setTimeout: realTimeout, clearTimeout: cancelAnimationFrame } = globalThis;
Object.assign(globalThis, {
  requestAnimationFrame: (run: FrameRequestCallback) =>
    realTimeout(() => run(performance.now()), 16),
  cancelAnimationFrame,
});
// Dates follow the browser's region. The browser tests use the same one.
Object.defineProperty(navigator, "language", { value: "en-GB", configurable: true });
Element.prototype.scrollTo ??= () => undefined;
Element.prototype.hasPointerCapture ??= () => false;
Element.prototype.scrollIntoView ??= () => undefined;

// This file runs again for each test file, usually in the same window.
if (globalThis.bareText === undefined) {
  watchForBareText();
}

// The editor would replace the text area in the middle of a test. Its own tests turn it on.
beforeEach(() => usePreferences.setState({ richText: false }));

configure({ asyncUtilTimeout: 60_000 });

// Test files share one window, because creating it takes longer than most files run.
afterAll(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
  history.replaceState(null, "", "/");
});

afterEach(async () => {
  cleanup();
  localStorage.clear();
  sessionStorage.clear();
  await Promise.resolve(); // The mutation observer fires after the task.
  const found = globalThis.bareText?.splice(0);
  expect(found, "text without an element of its own breaks translated pages").toEqual([]);
});
