import { useChat } from "@kodama/chat";
import type { RoomAddress } from "@kodama/client";
import { Button } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { LoadMore, usePages } from "@kodama/ui/requests";
import { useCallback, useState } from "react";
import { IntegrationItem } from "../../integrations/IntegrationList";
import { AliasDialog } from "./AliasDialog";

/** Lists the email addresses of all rooms with their aliases. */
export function AliasList() {
  const t = useT();
  const { admin } = useChat().client.api;
  const load = useCallback(
    async (after: string | undefined, signal: AbortSignal) => {
      const { addresses, hasMore } = await admin.listMailboxAddresses({ after }, { signal });
      return { items: addresses, nextCursor: hasMore ? addresses.at(-1)?.addressId : undefined };
    },
    [admin],
  );
  const pages = usePages<RoomAddress>(load);
  const [edited, setEdited] = useState<RoomAddress>();
  const replace = (saved: RoomAddress) =>
    pages.change((items) => items.map((it) => (it.addressId === saved.addressId ? saved : it)));
  return (
    <div className="py-3">
      <p className="phrases text-ink-soft">{t("mailbox.aliases.hint")}</p>
      <ul aria-busy={pages.loading} className="mt-2">
        {pages.items.map((address) => (
          <IntegrationItem
            key={address.addressId}
            name={describe(address)}
            actionsSlot={
              <Button size="small" onClick={() => setEdited(address)}>
                {t("mailbox.alias.set")}
              </Button>
            }
          >
            <p translate="no" className="text-fine wrap-anywhere text-ink-soft">
              {address.alias}
            </p>
          </IntegrationItem>
        ))}
      </ul>
      <LoadMore pages={pages} />
      {edited && (
        <AliasDialog
          title={t("mailbox.alias.title", { name: describe(edited) })}
          address={edited}
          onSaved={replace}
          onClose={() => setEdited(undefined)}
        />
      )}
    </div>
  );
}

function describe({ roomName, name }: RoomAddress): string {
  return roomName === undefined ? name : `${roomName} · ${name}`;
}
