import "@testing-library/jest-dom/vitest";
import { cleanup, configure } from "@testing-library/react";
import { afterAll, afterEach, expect, vi } from "vitest";
import { loadAdminTexts, loadLanguage, loadLazyTexts } from "../src/i18n/i18n";
import { loadParser } from "../src/markdown/parse";
import { watchForBareText } from "./bare-text";

// Preload the parser and translations, because tests assert on text synchronously.
await Promise.all([loadParser(), loadLazyTexts(), loadAdminTexts()]);
await Promise.all([loadLanguage("en"), loadLanguage("ja")]);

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
  await Promise.resolve(); // The mutation observer fires after the task.
  const found = globalThis.bareText?.splice(0);
  expect(found, "text without an element of its own breaks translated pages").toEqual([]);
});
