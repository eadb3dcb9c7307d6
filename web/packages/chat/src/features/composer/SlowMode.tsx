import type { Room } from "@kodama/client";
import { useT } from "@kodama/ui/i18n";
import { useEffect, useState } from "react";
import { useChatState } from "../../chat/context";

/** Returns the seconds until the user may send again, or undefined if slow mode does not apply. */
export function useSlowMode({ roomId, role, slowModeS }: Room): number | undefined {
  const applies = !!slowModeS && role === "member";
  const endsAt = useChatState(({ lastSentAt }) =>
    applies ? (lastSentAt.get(roomId) ?? 0) + slowModeS * 1000 : 0,
  );
  const [, tick] = useState({});
  const leftMs = Math.max(0, endsAt - Date.now());
  useEffect(() => {
    const timer = leftMs > 0 ? setTimeout(() => tick({}), leftMs % 1000 || 1000) : undefined;
    return () => clearTimeout(timer);
  });
  return applies ? Math.ceil(leftMs / 1000) : undefined;
}

/** The line above the input in slow mode. Screen readers do not announce each tick of a timer. */
export function SlowModeNote({ id, seconds }: { readonly id?: string; readonly seconds: number }) {
  const t = useT();
  const time = new Date(seconds * 1000)
    .toISOString()
    .slice(11, 19)
    .replace(/^(00:)?0?/, "");
  return (
    <p id={id} role="timer" className="tabular px-3 pb-1 text-xs text-ink-soft">
      {seconds > 0 ? t("composer.slow.wait", { time }) : t("composer.slow")}
    </p>
  );
}
