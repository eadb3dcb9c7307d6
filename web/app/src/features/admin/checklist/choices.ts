import { readStorage, writeStorage } from "@kodama/ui/browser";
import { create } from "zustand";

const KEY = "kodama.checklist";

/** The names of the skipped steps, and `home` once the checklist has left the home page. Per browser. */
export const useDismissed = create<readonly string[]>(() => readStorage(KEY)?.split(",") ?? []);

export function setDismissed(name: string, isDismissed: boolean): void {
  const others = useDismissed.getState().filter((other) => other !== name && other !== "");
  useDismissed.setState(isDismissed ? [...others, name] : others, true);
  writeStorage(KEY, useDismissed.getState().join());
}
