import { useChat } from "@kodama/chat";
import type { Room, RoomAddress } from "@kodama/client";
import { CopyButton } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { useCallback, useState } from "react";
import { IntegrationDialog, isIntegrationName, NameField } from "../IntegrationDialog";
import { type AddWebhookProps, WebhookSection } from "../WebhookSection";

/** Lists the email addresses that post to a room, for room admins. */
export function RoomAddresses({ room: { roomId } }: { readonly room: Room }) {
  const t = useT();
  const { api } = useChat().client;
  const [hasMailbox, setHasMailbox] = useState(false);
  const load = useCallback(async () => {
    const { available, addresses } = await api.listRoomAddresses(roomId);
    setHasMailbox(available);
    return addresses;
  }, [api, roomId]);
  return (
    <WebhookSection
      roomId={roomId}
      title={t("roomEmail.title")}
      addLabel={t("roomEmail.add")}
      isAvailable={hasMailbox}
      load={load}
      removeHint={t("roomEmail.delete.hint")}
      remove={({ addressId }) => api.removeRoomAddress(roomId, addressId)}
      idOf={({ addressId }) => addressId}
      nameOf={({ name }) => name}
      AddDialog={AddAddressDialog}
    >
      {({ alias, address }) => (
        <>
          {alias !== undefined && <Address text={alias} />}
          {address !== undefined && <Address text={address} />}
          {!hasMailbox && <p className="text-fine text-warn-ink">{t("roomEmail.unavailable")}</p>}
        </>
      )}
    </WebhookSection>
  );
}

function Address({ text }: { readonly text: string }) {
  return (
    <p className="flex items-center text-fine whitespace-nowrap text-ink-soft">
      <bdi translate="no" className="truncate select-all" title={text}>
        {text}
      </bdi>
      <CopyButton text={text} />
    </p>
  );
}

function AddAddressDialog({ roomId, onAdded, onClose }: AddWebhookProps<RoomAddress>) {
  const t = useT();
  const { api } = useChat().client;
  const [name, setName] = useState<string>(t("roomEmail.name.default"));
  const add = async () => {
    onAdded(await api.addRoomAddress(roomId, { name: name.trim() }));
    return [];
  };
  return (
    <IntegrationDialog
      title={t("roomEmail.add")}
      hint={t("roomEmail.hint")}
      isValid={isIntegrationName(name)}
      onAdd={add}
      onClose={onClose}
    >
      <NameField label={t("roomEmail.name")} value={name} onChange={setName} />
    </IntegrationDialog>
  );
}
