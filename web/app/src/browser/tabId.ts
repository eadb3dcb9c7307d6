import { randomUuid } from "@kodama/client";
import { readStorage, writeStorage } from "./storage";

const KEY = "kodama.tab";

let id: string | undefined;

/** Returns the ID with which a bot opens a modal in this tab. The first call creates and stores it. */
export function tabId(): string {
  id ??= readStorage(KEY, "sessionStorage") ?? randomUuid();
  writeStorage(KEY, id, "sessionStorage");
  return id;
}
