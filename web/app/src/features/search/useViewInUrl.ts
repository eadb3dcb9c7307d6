import { parseRoute, pathOf } from "@kodama/ui/browser";
import { useCallback, useEffectEvent, useLayoutEffect, useRef } from "react";
import { currentAddress, onBeforePush, onLocationChange } from "../../browser/history";
import type { MessageSearch } from "./messageSearch";
import { formatView, parseView } from "./view";

/** Safari allows 100 history updates in 30 seconds, which typing would exceed. */
const SAVE_DELAY_MS = 400;

function currentRoute() {
  const route = parseRoute(currentAddress());
  return route.page === "search" ? { ...route, params: route.params ?? "" } : undefined;
}

/**
 * Keeps the view of a search and the URL equal. Typed text is written after a pause, before a
 * navigation, or by the returned function.
 * `onStart` is called when the URL starts a search without an open conversation.
 */
export function useViewInUrl(search: MessageSearch, onStart: () => void): () => void {
  /** The parameters that were last read or written. */
  const known = useRef<string>(undefined);
  const save = useCallback(() => {
    const route = currentRoute();
    const params = formatView(search.store.getState());
    if (route && route.params === known.current && params !== route.params) {
      known.current = params;
      history.replaceState(history.state, "", pathOf({ ...route, params }));
    }
  }, [search]);
  const load = useEffectEvent(() => {
    const route = currentRoute();
    if (route && route.params !== known.current) {
      known.current = route.params;
      // Returning to an open result keeps the loaded pages.
      search.setView(parseView(route.params), !route.context);
      if (!route.context) {
        onStart();
      }
    }
  });
  useLayoutEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    load();
    const stopLoading = onLocationChange(() => load());
    const stopSavingOnLeave = onBeforePush(save);
    const stopSaving = search.store.subscribe(({ text, sort, tab, type }, before) => {
      if (text !== before.text) {
        clearTimeout(timer);
        timer = setTimeout(save, SAVE_DELAY_MS);
      } else if (sort !== before.sort || tab !== before.tab || type !== before.type) {
        save();
      }
    });
    return () => {
      clearTimeout(timer);
      stopLoading();
      stopSavingOnLeave();
      stopSaving();
    };
  }, [search, save]);
  return save;
}
