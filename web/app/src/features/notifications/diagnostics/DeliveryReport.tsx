import type { MessageDelivery } from "@kodama/client";
import { useDates, useT } from "@kodama/ui/i18n";
import { DeviceResults } from "./DeviceResults";

/** The known statuses. A newer server may report others. */
const STATUSES = [
  "sent",
  "failed",
  "pending",
  "quiet_hours",
  "cancelled",
  "expired",
  "shown",
  "read",
  "no_device",
  "own_message",
  "not_member",
  "imported",
  "silent",
  "deleted",
  "blocked",
  "muted",
  "room_off",
  "notifications_off",
  "mentions_only",
  "thread_not_followed",
  "too_old",
] as const;

/** Explains whether a user was notified of a message. It never shows the message's content. */
export function DeliveryReport({ delivery }: { readonly delivery: MessageDelivery }) {
  const t = useT();
  const dates = useDates();
  const status = STATUSES.find((known) => known === delivery.status) ?? "unknown";
  return (
    <div className="space-y-2">
      <p className="phrases rounded-xl bg-wash px-3.5 py-2.5">
        {t(`diagnostics.status.${delivery.pausedUntil ? "paused" : status}`)}
      </p>
      <p className="text-fine text-ink-soft">
        {t(delivery.read ? "diagnostics.stored.read" : "diagnostics.stored.unread", {
          when: dates.full(new Date(delivery.storedAt)),
        })}
      </p>
      <DeviceResults devices={delivery.devices} />
    </div>
  );
}
