import { KodamaApi, type ServerInfo } from "@kodama/client";
import { useCallback, useEffect, useState } from "react";
import { fetchOrUsePrefetched } from "../../browser/prefetch";

/** After this timeout the normal sign-in page is shown, which works without the response. */
const TIMEOUT_MS = 300;

/**
 * Fetches the server's public information for signed-out users. The result is `null` if it does not
 * arrive in time. The returned callback clears it once the user has signed in.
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
