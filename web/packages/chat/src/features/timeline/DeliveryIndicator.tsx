import { useT } from "@kodama/ui/i18n";
import { useState } from "react";
import type { Delivery } from "./bubble";

/** Whether the ack arrived while the message was rendered. */
export function useAckedWhileMounted(delivery: Delivery | null): boolean {
  const [waited, setWaited] = useState(delivery === "queued");
  if (delivery === "queued" && !waited) {
    setWaited(true);
  }
  return waited && (delivery === "acked" || delivery === "read");
}

/**
 * The delivery indicator of the user's own message: a dot that pulses until the server has stored
 * the message, then ripples once. After two seconds without an ack it shows a waiting label.
 */
export function DeliveryIndicator({
  delivery,
  animates,
}: {
  readonly delivery: Delivery;
  /** Whether the dot ripples. False if the ack is not new or the bubble ripples instead. */
  readonly animates: boolean;
}) {
  const t = useT();
  if (delivery === "read" || delivery === "refused") {
    return null;
  }
  return delivery === "queued" ? (
    <span aria-hidden="true" className="relative flex h-4 items-center justify-end">
      <span className="echo-dot echo-waits" />
      <span className="echo-late text-xs whitespace-nowrap text-ink-faint">
        {t("message.waiting")}
      </span>
    </span>
  ) : (
    <span aria-hidden="true" className="relative flex h-4 items-center justify-end">
      <span className="echo-dot echo-kept" />
      {animates && <span className="echo-rings" />}
    </span>
  );
}
