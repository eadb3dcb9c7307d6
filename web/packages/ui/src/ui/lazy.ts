import {
  type ComponentType,
  createElement,
  lazy,
  Suspense,
  useLayoutEffect,
  useState,
} from "react";
import { host } from "../browser/host";
import { retryLoad } from "../browser/retryLoad";
import { readStorage, writeStorage } from "../browser/storage";
import { loadTexts } from "../i18n/i18n";
import { Unavailable, UnavailableDialog, useFailedLoads } from "./Loading";

const KEY = "kodama.reloaded";
const RELOAD_COOLDOWN_MS = 60_000;
/** In another application's page, a failure is most likely an outage until it has lasted this many attempts. */
const FAILURES_BEFORE_RELOAD = 10;

/**
 * A component that is loaded when it is first rendered. If that fails, it stays suspended and
 * appears once the server is reachable. Until then the loading fallback explains the failure, and a
 * component with an `onClose` property is replaced by a dialog that does so.
 *
 * A component that every conversation loads sets `lazyTexts` to false, which puts its texts in the
 * initial part.
 */
// biome-ignore lint/suspicious/noExplicitAny: React's own bound; the properties stay those of the part
export function lazyComponent<T extends ComponentType<any>>(
  load: () => Promise<{ readonly default: T }>,
  { lazyTexts = true } = {},
) {
  const loadAll = lazyTexts ? withTexts(load) : load;
  return lazy(() =>
    loadAll().catch(() => {
      const retried = retry(loadAll);
      const Part = lazy<ComponentType<object>>(() => retried);
      // biome-ignore lint/correctness/noComponentHookFactories: made at most once for each `later`
      const Waiting = (props: { readonly onClose?: () => void }) => {
        const part = createElement(Part, props);
        return props.onClose
          ? createElement(Suspense, { fallback: createElement(UnavailableDialog, props) }, part)
          : part;
      };
      return { default: Waiting as T };
    }),
  );
}

/** Loads a module together with the lazily loaded translations. */
export function withTexts<T>(load: () => Promise<T>): () => Promise<T> {
  return async () => {
    const [part] = await Promise.all([load(), loadTexts("lazy")]);
    return part;
  };
}

/** Loads a module together with the texts of the administration pages. */
export function withAdminTexts<T>(load: () => Promise<T>): () => Promise<T> {
  return async () => (await Promise.all([load(), loadTexts("admin")]))[0];
}

/**
 * A lazily loaded component that fills the window. It renders nothing while it loads and does not
 * suspend, because React delays content that arrives within 300 ms of a fallback. `onClose` leaves
 * a page that cannot be loaded.
 */
export function lazyPage<P extends object>(
  load: () => Promise<{ readonly default: ComponentType<P> }>,
  onClose?: () => void,
): ComponentType<P> {
  let loaded: ComponentType<P> | undefined;
  // biome-ignore lint/correctness/noComponentHookFactories: made once for each page, as `lazy` does
  return function Soon(props: P) {
    const [Page, setPage] = useState(() => loaded);
    useLayoutEffect(() => {
      void load()
        .catch(() => {
          setPage(() => () => createElement(Unavailable, { onClose }));
          return retry(load);
        })
        .then((module) => {
          loaded = module.default;
          setPage(() => module.default);
        });
    }, []);
    return Page ? createElement(Page, props) : null;
  };
}

/** Repeats a failed load until it succeeds. */
async function retry<T>(load: () => Promise<T>): Promise<T> {
  const count = (change: number) =>
    useFailedLoads.setState(({ count }) => ({ count: count + change, needsReload: false }));
  count(1);
  let failures = 0;
  const loaded = await retryLoad(async () => {
    if (!(await isReachable())) {
      throw new TypeError("The server is unreachable.");
    }
    return load().catch((error: unknown) => {
      if (!host.isEmbedded || ++failures >= FAILURES_BEFORE_RELOAD) {
        reload();
      }
      throw error;
    });
  });
  count(-1);
  return loaded;
}

/** Whether the server of the scripts responds. That of another application is unknown. */
async function isReachable(): Promise<boolean> {
  return (
    host.isEmbedded ||
    fetch(`${host.base}/`, { cache: "no-store" }).then(
      ({ ok }) => ok,
      () => false,
    )
  );
}

/**
 * The server responds but the load fails again: it has been upgraded and has different files, or
 * the browser caches failed imports. Only a reload helps. It is left to the user in another
 * application's page, if it has just been tried, if a form holds text, or if an element such as the
 * call bar has `data-prevents-reload`. Message drafts are stored and survive it.
 */
function reload(): void {
  const fields = document.querySelectorAll<HTMLInputElement>(
    "input:read-write, [role=dialog] textarea",
  );
  const last = Number(readStorage(KEY, "sessionStorage"));
  if (
    host.isEmbedded ||
    Date.now() - last < RELOAD_COOLDOWN_MS ||
    document.querySelector(
      "[data-prevents-reload], [role=dialog] [role=textbox]:not([data-empty])",
    ) ||
    [...fields].some(({ value }) => value)
  ) {
    useFailedLoads.setState({ needsReload: true });
  } else {
    writeStorage(KEY, String(Date.now()), "sessionStorage");
    location.reload();
  }
}
