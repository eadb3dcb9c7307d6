import type { Message } from "@kodama/client";
import { CoveredContext, HiddenContext } from "@kodama/ui/browser";
import { useContext, useEffect, useRef, useSyncExternalStore } from "react";
import { useChat } from "../../chat/context";
import { queueOf } from "./TranslationQueue";

function onVisibilityChange(listener: () => void): () => void {
  document.addEventListener("visibilitychange", listener);
  return () => document.removeEventListener("visibilitychange", listener);
}

/**
 * Requests a message's translation while its row is on screen. Place it inside the row. Unlike a
 * read receipt, this does not need the focus: the window may be beside another one.
 */
export function TranslationSensor({ message }: { readonly message: Message }) {
  const queue = queueOf(useChat());
  const isTabShown = useSyncExternalStore(onVisibilityChange, () => !document.hidden);
  const isShown = !useContext(HiddenContext) && isTabShown;
  const isCovered = useContext(CoveredContext);
  const row = useRef<HTMLSpanElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a pane stops being inert when it is uncovered
  useEffect(() => {
    if (!isShown || !row.current || row.current.closest("[inert]")) {
      return;
    }
    let remove: (() => void) | undefined;
    const observer = new IntersectionObserver((entries) => {
      remove?.();
      remove = entries.at(-1)?.isIntersecting ? queue.add(message) : undefined;
    });
    observer.observe(row.current);
    return () => {
      observer.disconnect();
      remove?.();
    };
  }, [queue, message, isShown, isCovered]);
  return <span ref={row} className="absolute inset-y-0 inset-s-0" />;
}
