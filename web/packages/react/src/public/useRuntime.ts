import { retryLoad } from "@kodama/ui/browser";
import { unreachableText } from "@kodama/ui/i18n";
import { useEffect, useState } from "react";
import type { Kodama } from "./context.js";

/** Downloads the chat's code and the texts of a language, and retries until both have arrived. */
export function useRuntime(language: string | undefined): Pick<Kodama, "runtime" | "loadFailure"> {
  const [runtime, setRuntime] = useState<Kodama["runtime"]>();
  const [failure, setFailure] = useState<string>();
  useEffect(() => {
    const chosen = language ?? document.documentElement.lang;
    let isCurrent = true;
    const load = async () => {
      const loaded = await import("../embedded/runtime");
      if (isCurrent) {
        await loaded.switchLanguage(chosen);
        setRuntime(loaded);
      }
    };
    void retryLoad(load, () => {
      setFailure(unreachableText(chosen));
      return isCurrent;
    });
    return () => {
      isCurrent = false;
    };
  }, [language]);
  return { runtime, loadFailure: runtime ? undefined : failure };
}
