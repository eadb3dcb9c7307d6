import { useChat, useName } from "@kodama/chat";
import type { MessageDelivery, UserAccount } from "@kodama/client";
import { Button, Dialog, DialogBody, Empty, Field } from "@kodama/ui";
import { parseRoute } from "@kodama/ui/browser";
import { useDates, useT } from "@kodama/ui/i18n";
import { LoadStatus, useLoad } from "@kodama/ui/requests";
import { type FormEvent, useState } from "react";
import { DeliveryReport } from "../../notifications/diagnostics/DeliveryReport";

interface Filter {
  readonly roomId?: string;
  readonly seq?: number;
}

/** Shows an administrator whether a user was notified of recent messages, without their content. */
export function DeliveriesDialog({
  user,
  onClose,
}: {
  readonly user: UserAccount;
  readonly onClose: () => void;
}) {
  const t = useT();
  const { admin } = useChat().client.api;
  const [shown, setShown] = useState<Filter>({});
  const [link, setLink] = useState("");
  const [isInvalid, setInvalid] = useState(false);
  const loaded = useLoad(
    (signal) => admin.deliveries(user.userId, shown, { signal }),
    [admin, user.userId, shown],
  );
  const { value: deliveries, loading: busy } = loaded;
  const submit = (event: FormEvent) => {
    event.preventDefault();
    const filter = link.trim() === "" ? {} : filterOf(link.trim());
    setInvalid(!filter);
    if (filter) {
      setShown(filter);
    }
  };
  return (
    <Dialog open onClose={onClose} title={t("deliveries.title", { name: user.displayName })}>
      <DialogBody>
        <form onSubmit={submit} noValidate className="mb-2 flex items-start gap-2">
          <Field
            label={t("deliveries.link")}
            hint={t("deliveries.link.hint")}
            error={isInvalid ? t("deliveries.link.invalid") : undefined}
            value={link}
            onChange={(event) => setLink(event.target.value)}
            className="min-w-0 flex-1"
          />
          <Button type="submit" busy={busy} className="mt-6.5 min-h-11 md:min-h-11">
            {t("deliveries.show")}
          </Button>
        </form>
        <LoadStatus of={loaded} quiet />
        {deliveries?.length === 0 && <Empty title={t("deliveries.none")} />}
        <div aria-busy={busy} className="divide-y divide-line">
          {deliveries?.map((delivery, position) => (
            <Delivery
              key={`${delivery.roomId} ${delivery.seq}`}
              delivery={delivery}
              open={position === 0}
            />
          ))}
        </div>
      </DialogBody>
    </Dialog>
  );
}

/** Returns the room or message of a link, or undefined for any other text. */
function filterOf(link: string): Filter | undefined {
  const route = parseRoute(link.replace(/^https?:\/\/[^/]+/, ""));
  if (route.page !== "room") {
    return undefined;
  }
  const seq = route.seq ?? route.root;
  return { roomId: route.roomId, ...(seq && { seq }) };
}

function Delivery({
  delivery,
  open,
}: {
  readonly delivery: MessageDelivery;
  readonly open: boolean;
}) {
  const dates = useDates();
  const author = useName(delivery.authorId);
  return (
    <details open={open}>
      <summary translate="no" className="cursor-pointer py-3 text-sm wrap-anywhere">
        {[dates.dateTime(new Date(delivery.storedAt)), author, delivery.roomName]
          .filter(Boolean)
          .join(" · ")}
      </summary>
      <DeliveryReport delivery={delivery} />
    </details>
  );
}
