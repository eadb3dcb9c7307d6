import { useChatState } from "@kodama/chat";
import { type CallSnapshot, formatClock } from "@kodama/chat/calls";
import { useNow } from "@kodama/ui/browser";
import { useT } from "@kodama/ui/i18n";
import { useEffect, useState } from "react";
import { useStore } from "zustand";
import { RING_MS } from "../hangUp";
import type { MediaCall } from "../media/mediaCall";
import { useRingtone } from "../useRingtone";

/** The state and duration of the call. Plays the ringback tone while the call rings. */
export function CallStatus({
  call,
  connectedAt,
}: {
  readonly call: MediaCall;
  readonly connectedAt: number | undefined;
}) {
  const t = useT();
  const snapshot = useStore(call.state);
  const status = statusOf(snapshot, useRings(call.roomId));
  useRingtone(status === "calling" ? "outgoing" : undefined);
  return (
    <p className="flex flex-wrap gap-x-2 text-fine leading-snug text-ink-soft">
      <span role="status" className={status === "connected" ? "text-accent-text" : undefined}>
        {t(`call.status.${status}`)}
      </span>
      {connectedAt !== undefined && <Elapsed since={connectedAt} />}
      {snapshot.self.screen && <span className="font-semibold">{t("call.screen.own")}</span>}
    </p>
  );
}

function statusOf({ phase, peers, meetingUrl }: CallSnapshot, rings: boolean) {
  if (meetingUrl) {
    return "meeting";
  }
  if (phase === "joined" && peers.length === 0) {
    return rings ? "calling" : "waiting";
  }
  const states = peers.map(({ connection }) => connection);
  const bestFirst = ["connected", "reconnecting", "failed"] as const;
  return bestFirst.find((state) => states.includes(state)) ?? "connecting";
}

/** Whether the others' devices ring. An unanswered call keeps the state `ringing` after they stop. */
function useRings(roomId: string): boolean {
  const isUnanswered = useChatState(({ calls }) => calls.get(roomId)?.state === "ringing");
  const [hasTimedOut, setTimedOut] = useState(false);
  useEffect(() => {
    const timer = isUnanswered ? setTimeout(() => setTimedOut(true), RING_MS) : undefined;
    return () => clearTimeout(timer);
  }, [isUnanswered]);
  return isUnanswered && !hasTimedOut;
}

function Elapsed({ since }: { readonly since: number }) {
  const now = useNow(1_000);
  return (
    <span role="timer" translate="no" className="tabular">
      {formatClock((now - since) / 1_000)}
    </span>
  );
}
