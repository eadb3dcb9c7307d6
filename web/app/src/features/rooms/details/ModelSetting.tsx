import { useChat, useChatState, usePermission } from "@kodama/chat";
import type { Room, RoomModel } from "@kodama/client";
import { Setting, Switch } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { LoadStatus, useLoad } from "@kodama/ui/requests";

/** Allows or forbids translations, summaries and transcripts in a room. Hidden without a model. */
export function ModelSetting({ room }: { readonly room: Room }) {
  const isConnected = useChatState(({ model }) => Boolean(model.chat ?? model.speech));
  // An admin without the permission cannot see whether a model is connected, but members may use one.
  const mayUse = usePermission("use_model");
  return (isConnected || !mayUse) && !room.managed && <ModelSwitch roomId={room.roomId} />;
}

function ModelSwitch({ roomId }: { readonly roomId: string }) {
  const t = useT();
  const chat = useChat();
  const { api } = chat.client;
  const loaded = useLoad((signal) => api.getRoomModel(roomId, { signal }), [api, roomId]);
  const show = (setting: RoomModel) => {
    loaded.set(setting);
    chat.store.setState(({ modelRooms }) => ({
      modelRooms: new Map(modelRooms).set(roomId, setting.allowed),
    }));
  };
  const change = (allowed: boolean) =>
    void chat.attempt(() => api.setRoomModel(roomId, { allowed }).then(show));
  if (loaded.value === undefined) {
    return <LoadStatus of={loaded} />;
  }
  return (
    <div className="px-5 pt-3">
      <Setting label={t("roomModel.title")} hint={t("roomModel.hint")}>
        <Switch label={t("roomModel.title")} isOn={loaded.value.allowed} onChange={change} />
      </Setting>
    </div>
  );
}
