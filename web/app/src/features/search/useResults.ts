import type { SearchResult } from "@kodama/client";
import { matchRanges } from "@kodama/ui/text";
import { useMemo } from "react";
import { useStore } from "zustand";
import type { MessageSearch } from "./messageSearch";
import { groupByThread, type Hit, type HitGroup, listFiles } from "./results";

export interface Results {
  readonly exact: readonly HitGroup[];
  readonly close: readonly HitGroup[];
  /** The rows of both, in order. */
  readonly hits: readonly Hit[];
}

/** Returns the results of the selected tab. */
export function useResults(search: MessageSearch): Results {
  const { messages, closeMatches, threads, context, tab, type, found } = useStore(search.store);
  return useMemo(() => {
    const words = found.split(/[\s"]+/u).filter((word) => word && !/^-|:/.test(word));
    const matchesName = (name: string) => words.some((word) => matchRanges(name, word).length > 0);
    const group = (results: readonly SearchResult[]) =>
      tab === "files"
        ? listFiles(results, type, matchesName, context)
        : groupByThread(results, threads, context);
    const [exact, close] = [group(messages), group(closeMatches)];
    return { exact, close, hits: [...exact, ...close].flatMap(({ hits }) => hits) };
  }, [messages, closeMatches, threads, context, tab, type, found]);
}
