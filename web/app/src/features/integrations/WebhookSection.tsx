import { usePermission } from "@kodama/chat";
import { useCommandContext } from "@kodama/chat/commands";
import { Button, ErrorNotice } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { LoadStatus } from "@kodama/ui/requests";
import type { ReactNode } from "react";
import { IntegrationItem, type Integrations, useIntegrations } from "./IntegrationList";

export interface AddWebhookProps<T> {
  readonly roomId: string;
  readonly onAdded: (webhook: T) => void;
  readonly onClose: () => void;
}

interface WebhookSectionProps<T> {
  readonly roomId: string;
  readonly title: string;
  readonly addLabel: string;
  /** If false, none can be added. */
  readonly isAvailable?: boolean;
  /** Lists the room's webhooks. Must be stable between renders. */
  readonly load: () => Promise<readonly T[]>;
  readonly pollMs?: number;
  /** The consequence of deleting a webhook. */
  readonly removeHint: string;
  readonly remove: (webhook: T) => Promise<unknown>;
  readonly idOf: (webhook: T) => string;
  readonly nameOf: (webhook: T) => string;
  readonly AddDialog: (props: AddWebhookProps<T>) => ReactNode;
  /** Renders the details of a webhook. */
  readonly children: (webhook: T, change: Integrations<T>["change"]) => ReactNode;
}

/** A section with a room's integrations of one kind, and a button to add one. */
export function WebhookSection<T>({
  roomId,
  title,
  addLabel,
  isAvailable = true,
  load,
  pollMs,
  removeHint,
  remove,
  idOf,
  nameOf,
  AddDialog,
  children,
}: WebhookSectionProps<T>) {
  const t = useT();
  const mayAdd = usePermission("add_webhooks") && isAvailable;
  const { items, error, change, added, ...loaded } = useIntegrations(load, pollMs);
  const { showDialog } = useCommandContext();
  const add = () =>
    showDialog((close) => <AddDialog roomId={roomId} onAdded={added} onClose={close} />);
  const isEmpty = items === undefined || (items.length === 0 && !mayAdd);
  return isEmpty && loaded.failure == null ? (
    <LoadStatus of={{ ...loaded, value: items }} />
  ) : (
    <section aria-label={title} className="px-5 pt-3">
      <h3 className="pb-1 text-sm font-bold">{title}</h3>
      <LoadStatus of={loaded} quiet />
      {error !== null && <ErrorNotice>{error}</ErrorNotice>}
      <ul>
        {items?.map((webhook) => (
          <IntegrationItem
            key={idOf(webhook)}
            name={nameOf(webhook)}
            removeLabel={t("webhooks.delete")}
            remove={{
              title: t("confirm.delete", { name: nameOf(webhook) }),
              hint: removeHint,
              onConfirm: () => remove(webhook).then(loaded.reload),
            }}
          >
            {children(webhook, change)}
          </IntegrationItem>
        ))}
      </ul>
      {mayAdd && (
        <Button size="small" onClick={() => void add()} className="mt-1">
          {addLabel}
        </Button>
      )}
    </section>
  );
}
