import type { Shortcut } from "@kodama/client";
import { matchRank } from "@kodama/ui/text";
import { useBotShortcuts } from "./botShortcuts";

/** Returns the global shortcuts whose name or bot matches a query, or none if it is null. */
export function useGlobalShortcuts(query: string | null): readonly Shortcut[] {
  return useBotShortcuts("global", query !== null).filter(({ name, botName }) =>
    [name, botName].some((text) => matchRank(text, query ?? "") !== undefined),
  );
}
