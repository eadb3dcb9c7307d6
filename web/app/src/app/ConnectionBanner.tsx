import type { ConnectionState } from "@kodama/client";
import { useEffect, useState } from "react";
import { useHasNetwork } from "../browser/page";
import { useChat, useChatState } from "../chat/context";
import { useT } from "../i18n/i18n";
import { Button } from "../ui/Button";
import { Mascot } from "../ui/Mascot";

/** A quick reconnect is not worth a word. */
const RECONNECT_GRACE_MS = 800;
/** Nor is a first connection, which what is on the page need not wait for. */
const FIRST_CONNECT_GRACE_MS = 3_000;

/** Says how the connection stands, when it does not stand; silent otherwise. */
export function ConnectionBanner() {
  const t = useT();
  const chat = useChat();
  const connection = useChatState((state) => state.connection);
  const wasOnline = useChatState((state) => state.wasOnline);
  const hasNetwork = useHasNetwork();
  const away = connection.status !== "online";
  const isPastGrace = useTrueFor(
    away,
    wasOnline || !hasNetwork ? RECONNECT_GRACE_MS : FIRST_CONNECT_GRACE_MS,
  );
  const seconds = useCountdown(connection.status === "waiting" ? connection.retryAtMs : null);
  const shown = away && isPastGrace;
  const wasShown = useEverTrue(shown);
  const stopped = connection.status === "stopped" && connection.reason === "replaced";
  const isOverDeviceLimit = useDeviceLimitReached(connection);
  const text = stopped
    ? t("connection.replaced")
    : !hasNetwork
      ? t("connection.offline")
      : isOverDeviceLimit
        ? t("connection.tooMany")
        : t(wasOnline ? "connection.reconnecting" : "connection.connecting");
  const spoken = shown ? text : wasShown && !away ? t("connection.back") : "";
  return (
    <>
      <p role="status" className="sr-only">
        {spoken}
      </p>
      {shown && (
        <div className="rise flex min-h-10 shrink-0 items-center justify-center gap-2.5 px-4 py-1 text-fine text-ink-soft">
          <Mascot asleep className="size-7.5 shrink-0" />
          {/* A countdown that is read out every second helps nobody: it is not the status above. */}
          <p data-testid="connection" className="phrases leading-snug">
            {hasNetwork && !stopped && !isOverDeviceLimit && seconds !== null && seconds > 0
              ? t("connection.reconnecting.in", { seconds })
              : text}
          </p>
          {(stopped || connection.status === "waiting") && (
            <Button
              size="small"
              onClick={() => (stopped ? chat.client.start() : chat.client.reconnectNow())}
              className="shrink-0"
            >
              {t("connection.now")}
            </Button>
          )}
        </div>
      )}
    </>
  );
}

/** Whether the server has no place for one more device; that stays so during the next attempt. */
function useDeviceLimitReached(connection: ConnectionState): boolean {
  const refused = connection.status === "waiting" && connection.reason === "too_many_devices";
  const [latest, setLatest] = useState(refused);
  if (connection.status !== "connecting" && latest !== refused) {
    setLatest(refused);
  }
  return latest;
}

/** Whether something has been so at any time before. */
function useEverTrue(holds: boolean): boolean {
  const [ever, setEver] = useState(false);
  useEffect(() => {
    if (holds) {
      setEver(true);
    }
  }, [holds]);
  return ever;
}

/** Whether something has been so for that long. */
function useTrueFor(holds: boolean, ms: number): boolean {
  const [past, setPast] = useState(false);
  useEffect(() => {
    if (!holds) {
      setPast(false);
      return;
    }
    const timer = setTimeout(() => setPast(true), ms);
    return () => clearTimeout(timer);
  }, [holds, ms]);
  return past;
}

/** Whole seconds until a time; null without one. */
function useCountdown(atMs: number | null): number | null {
  const [now, setNow] = useState(() => Date.now());
  useEffect(() => {
    if (atMs === null) {
      return;
    }
    setNow(Date.now());
    const timer = setInterval(() => setNow(Date.now()), 500);
    return () => clearInterval(timer);
  }, [atMs]);
  return atMs === null ? null : Math.max(0, Math.ceil((atMs - now) / 1000));
}
