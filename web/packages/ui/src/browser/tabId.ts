import { randomUuid } from "@kodama/client";
import { create } from "zustand";
import { readStorage, writeStorage } from "./storage";

const KEY = "kodama.tab";

/** The ID, once this tab has used a bot. */
export const useTabId = create(() => ({ id: readStorage(KEY, "sessionStorage") }));

/** Returns the ID with which a bot opens a modal in this tab. The first call creates and stores it. */
export function tabId(): string {
  const id = useTabId.getState().id ?? randomUuid();
  useTabId.setState({ id });
  writeStorage(KEY, id, "sessionStorage");
  return id;
}
