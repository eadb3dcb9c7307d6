/** Calls back whenever the page is hidden or closed. Returns a function that unsubscribes. */
export function onPageLeave(listener: () => void): () => void {
  const left = () => {
    if (document.visibilityState === "hidden") {
      listener();
    }
  };
  document.addEventListener("visibilitychange", left);
  addEventListener("pagehide", left);
  return () => {
    document.removeEventListener("visibilitychange", left);
    removeEventListener("pagehide", left);
  };
}
