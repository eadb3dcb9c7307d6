import { useState } from "react";
import { useT } from "../../i18n/i18n";
import type { Delivery } from "./bubble";

/** Whether the server's answer came while the message was on the page. */
export function useAckedWhileMounted(delivery: Delivery | null): boolean {
  const [waited, setWaited] = useState(delivery === "queued");
  if (delivery === "queued" && !waited) {
    setWaited(true);
  }
  return waited && (delivery === "acked" || delivery === "read");
}

/**
 * The receipt of one's own message: a dot that breathes until the server has kept it, and then answers
 * once, in rings. After two seconds without an answer it says that the message waits.
 */
export function DeliveryIndicator({
  delivery,
  animates,
}: {
  readonly delivery: Delivery;
  /** Whether the answer has just come; else a bubble sends them out, or nothing does. */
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
