import { KodamaApi, type ServerInfo } from "@kodama/client";
import { useCallback, useEffect, useState } from "react";
import { fetchOrUsePrefetched } from "../../browser/prefetch";

/** Who waits longer sees the ordinary sign-in, which needs none of it. */
const TIMEOUT_MS = 300;

/**
 * What the server says of itself to who is not signed in; `null` where it says nothing soon. `pass` forgets it: for who
 * went in.
 */
export function useServerInfo(
  baseUrl: string,
  requested: boolean,
): { readonly serverInfo: ServerInfo | null | undefined; readonly finishSetup: () => void } {
  const [serverInfo, setServerInfo] = useState<ServerInfo | null>();
  useEffect(() => {
    if (!requested) {
      return;
    }
    const giveUp = () => setServerInfo((before) => before ?? null);
    const timer = setTimeout(giveUp, TIMEOUT_MS);
    new KodamaApi({ baseUrl, fetch: fetchOrUsePrefetched }).server().then(setServerInfo, giveUp);
    return () => clearTimeout(timer);
  }, [baseUrl, requested]);
  const finishSetup = useCallback(() => setServerInfo(null), []);
  return { serverInfo, finishSetup };
}
