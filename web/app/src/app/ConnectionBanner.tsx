import { useChat, useChatState } from "@kodama/chat";
import type { ConnectionState } from "@kodama/client";
import { Button } from "@kodama/ui";
import { useHasNetwork } from "@kodama/ui/browser";
import { useT } from "@kodama/ui/i18n";
import { isNetworkRefused, useLoad } from "@kodama/ui/requests";
import { useEffect, useState } from "react";
import { ProxySessionBanner, useProxySessionExpired } from "../requests/ProxySessionBanner";
import { Mascot } from "../ui/Mascot";
import { HeaderNotice } from "./HeaderNotice";
import { PollingNotice } from "./PollingNotice";

/** Reconnects shorter than this show no banner. */
const RECONNECT_GRACE_MS = 800;
/** The first connection gets longer, because the visible content does not depend on it. */
const FIRST_CONNECT_GRACE_MS = 3_000;
/** After an outage, Chromium delays a WebSocket handshake by up to 5 s, which looks like a block. */
const POLLING_GRACE_MS = 5_000;

/** Shows the connection status while disconnected or restricted by a proxy, and nothing otherwise. */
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
  const isPolling = useTrueFor(!away && connection.transport === "polling", POLLING_GRACE_MS);
  const isProxyExpired = useProxySessionExpired();
  const shown = away && isPastGrace && !isProxyExpired;
  const wasShown = useEverTrue(shown);
  const stopped = connection.status === "stopped" && connection.reason === "replaced";
  const isOverDeviceLimit = useDeviceLimitReached(connection);
  // Whether an attempt has been made since the connection was lost.
  const [hasTried, setHasTried] = useState(away);
  if (connection.status !== "waiting" && hasTried !== away) {
    setHasTried(away);
  }
  // A browser hides the response to a failed WebSocket handshake, so a request finds the reason.
  const isRefused = useLoad(
    (signal) => chat.client.api.server({ signal }).then(() => false, isNetworkRefused),
    [chat],
    {
      enabled: shown && hasNetwork && hasTried && connection.status === "waiting",
      keepPrevious: true,
      refresh: false,
    },
  ).value;
  const text = stopped
    ? t("connection.replaced")
    : !hasNetwork
      ? t("connection.offline")
      : isOverDeviceLimit
        ? t("connection.tooMany")
        : isRefused
          ? t("error.network_refused")
          : t(wasOnline ? "connection.reconnecting" : "connection.connecting");
  const spoken = shown ? text : wasShown && !away ? t("connection.back") : "";
  return (
    <>
      <p role="status" className="sr-only">
        {spoken}
      </p>
      <ProxySessionBanner save={() => chat.client.kept()} />
      {isPolling && !isProxyExpired && <PollingNotice />}
      {shown && (
        <HeaderNotice>
          <Mascot asleep className="size-6 shrink-0 max-md:hidden" />
          {/*
           * The countdown is outside the live region above, so screen readers do not announce it
           * every second.
           */}
          <p data-testid="connection" className="phrases leading-snug">
            {hasNetwork &&
            !stopped &&
            !isOverDeviceLimit &&
            !isRefused &&
            seconds !== null &&
            seconds > 0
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
        </HeaderNotice>
      )}
    </>
  );
}

/**
 * Whether the server rejected the connection because of the device limit. Stays true during the
 * next attempt.
 */
function useDeviceLimitReached(connection: ConnectionState): boolean {
  const refused = connection.status === "waiting" && connection.reason === "too_many_devices";
  const [latest, setLatest] = useState(refused);
  if (connection.status !== "connecting" && latest !== refused) {
    setLatest(refused);
  }
  return latest;
}

/** Whether the condition has ever been true. */
function useEverTrue(holds: boolean): boolean {
  const [ever, setEver] = useState(false);
  useEffect(() => {
    if (holds) {
      setEver(true);
    }
  }, [holds]);
  return ever;
}

/** Whether the condition has been true for at least `ms`. */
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

/** Returns the whole seconds until a time, or null if there is none. */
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
