import { KodamaApi, type ServerDoor } from "@kodama/client";
import { useCallback, useEffect, useState } from "react";
import { fetchOrTake } from "../../browser/prefetch";

/** Who waits longer sees the ordinary sign-in, which needs none of it. */
const PATIENCE_MS = 300;

/**
 * What the server says of itself to who is not signed in; `null` where it says nothing soon. `pass` forgets it: for who
 * went in.
 */
export function useDoor(
  baseUrl: string,
  asked: boolean,
): { readonly door: ServerDoor | null | undefined; readonly pass: () => void } {
  const [door, setDoor] = useState<ServerDoor | null>();
  useEffect(() => {
    if (!asked) {
      return;
    }
    const giveUp = () => setDoor((before) => before ?? null);
    const timer = setTimeout(giveUp, PATIENCE_MS);
    new KodamaApi({ baseUrl, fetch: fetchOrTake }).server().then(setDoor, giveUp);
    return () => clearTimeout(timer);
  }, [baseUrl, asked]);
  const pass = useCallback(() => setDoor(null), []);
  return { door, pass };
}
