import "@testing-library/jest-dom/vitest";
import { cleanup, configure } from "@testing-library/react";
import { afterAll, afterEach, expect, vi } from "vitest";
import { loadLanguage, loadLazyTexts } from "../src/i18n/i18n";
import { loadParser } from "../src/markdown/parse";
import { watchForBareText } from "./bare-text";

// Tests read texts at once; the page waits for the parser.
await Promise.all([loadParser(), loadLazyTexts()]);
await Promise.all([loadLanguage("en"), loadLanguage("ja")]);

// What jsdom does not have and the app asks for; no stubs of vi's, which tests take away with their own.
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
// Dates follow the browser's region. The browser tests use the same one.
Object.defineProperty(navigator, "language", { value: "en-GB", configurable: true });
Element.prototype.scrollTo ??= () => undefined;
Element.prototype.hasPointerCapture ??= () => false;
Element.prototype.scrollIntoView ??= () => undefined;

watchForBareText();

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
  await Promise.resolve(); // The observer is told after the task.
  const found = globalThis.bareText?.splice(0);
  expect(found, "text without an element of its own breaks translated pages").toEqual([]);
});
