import { AsyncLocalStorage } from "node:async_hooks";
import { IDBFactory, IDBKeyRange } from "fake-indexeddb";
import { vi } from "vitest";
import { FakeLockManager } from "../../../testing/lock-manager.js";

/** As in a browser, the items are the object's own properties. */
class MemoryStorage {
  getItem(key: string): string | null {
    return Reflect.get(this as object, key) ?? null;
  }
  setItem(key: string, value: string): void {
    Reflect.set(this, key, value);
  }
  removeItem(key: string): void {
    Reflect.deleteProperty(this, key);
  }
}

/** The storage that the tabs of one browser share. */
export class Profile {
  readonly localStorage = new MemoryStorage();
  readonly indexedDB = new IDBFactory();
  readonly navigator = { languages: ["en"], language: "en", locks: new FakeLockManager() };
}

const current = new AsyncLocalStorage<TabWindow>();

/** The window of one tab. It outlives reloads. */
export class TabWindow extends EventTarget {
  readonly profile: Profile;
  readonly sessionStorage = new MemoryStorage();
  readonly location = { origin: "", pathname: "/" };
  readonly document = Object.assign(new EventTarget(), {
    documentElement: { dataset: {} },
    visibilityState: "visible",
    hasFocus: () => false,
  });

  constructor(profile = new Profile()) {
    super();
    this.profile = profile;
  }

  /** Runs an action, and all that it starts, with the globals of this window. */
  run<T>(action: () => T): T {
    return current.run(this, action);
  }

  unload(): void {
    this.document.visibilityState = "hidden";
    this.run(() => this.dispatchEvent(new Event("pagehide")));
    this.document.visibilityState = "visible";
  }
}

/** Makes the window APIs that the app's stores use refer to the running tab. Returns a function that undoes it. */
export function stubWindow(): () => void {
  const outside = new TabWindow();
  const globals: Record<string, (window: TabWindow) => unknown> = {
    addEventListener: (window) => window.addEventListener.bind(window),
    removeEventListener: (window) => window.removeEventListener.bind(window),
    document: ({ document }) => document,
    location: ({ location }) => location,
    sessionStorage: ({ sessionStorage }) => sessionStorage,
    localStorage: ({ profile }) => profile.localStorage,
    indexedDB: ({ profile }) => profile.indexedDB,
    navigator: ({ profile }) => profile.navigator,
  };
  for (const [name, read] of Object.entries(globals)) {
    vi.stubGlobal(name, undefined);
    Object.defineProperty(globalThis, name, { get: () => read(current.getStore() ?? outside) });
  }
  vi.stubGlobal("IDBKeyRange", IDBKeyRange);
  vi.stubGlobal("matchMedia", () => ({ matches: false }));
  // The client reports rejected frames here, such as a read marker for a room that the user has just left.
  vi.stubGlobal("reportError", () => undefined);
  return () => {
    vi.unstubAllGlobals();
    current.disable();
  };
}
