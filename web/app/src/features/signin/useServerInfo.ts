import { KodamaApi, type ServerInfo } from "@kodama/client";
import { useLoad } from "@kodama/ui/requests";
import { useEffect, useState } from "react";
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
  const { value, failure, update } = useLoad<ServerInfo | null>(
    (signal) => new KodamaApi({ baseUrl, fetch: fetchOrUsePrefetched }).server({ signal }),
    [baseUrl],
    { enabled: requested, keepPrevious: true },
  );
  const [isLate, setLate] = useState(false);
  useEffect(() => {
    const timer = requested ? setTimeout(() => setLate(true), TIMEOUT_MS) : undefined;
    return () => clearTimeout(timer);
  }, [requested]);
  return {
    serverInfo: isLate || failure != null ? (value ?? null) : value,
    finishSetup: () => update(() => null),
  };
}
