import type { LoadState } from "@kodama/ui/requests";
import { useEffect } from "react";
import { useChat } from "../../chat/context";

const RETRY_DELAY_MS = 5_000;

/** Repeats a request after a change on the server, after connecting, and after a failure. */
export function useReloadOnChange(topic: "views" | "home", { reload, failure }: LoadState): void {
  const { client } = useChat();
  useEffect(() => client.on("welcome", () => reload()), [client, reload]);
  useEffect(
    () => client.on("state", ({ changed }) => (changed === topic || changed === "all") && reload()),
    [client, topic, reload],
  );
  useEffect(() => {
    const timer = failure == null ? undefined : setTimeout(reload, RETRY_DELAY_MS);
    return () => clearTimeout(timer);
  }, [failure, reload]);
}
