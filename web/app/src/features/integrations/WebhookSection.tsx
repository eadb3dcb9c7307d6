import { usePermission } from "@kodama/chat";
import { Button, ErrorNotice } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { LoadStatus } from "@kodama/ui/requests";
import { type ReactNode, useState } from "react";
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
  /** Lists the room's webhooks. Must be stable between renders. */
  readonly load: () => Promise<readonly T[]>;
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
  load,
  remove,
  idOf,
  nameOf,
  AddDialog,
  children,
}: WebhookSectionProps<T>) {
  const t = useT();
  const mayAdd = usePermission("add_webhooks");
  const { items, error, change, added, ...loaded } = useIntegrations(load);
  const [adding, setAdding] = useState(false);
  const isEmpty = items === undefined || (items.length === 0 && !mayAdd);
  return isEmpty && loaded.failure == null ? (
    <LoadStatus of={{ ...loaded, value: items }} />
  ) : (
    <>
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
              remove={change(`remove ${idOf(webhook)}`, () => remove(webhook))}
            >
              {children(webhook, change)}
            </IntegrationItem>
          ))}
        </ul>
        {mayAdd && (
          <Button size="small" onClick={() => setAdding(true)} className="mt-1">
            {addLabel}
          </Button>
        )}
      </section>
      {adding && <AddDialog roomId={roomId} onAdded={added} onClose={() => setAdding(false)} />}
    </>
  );
}
