import { useChat, useRoomTitle } from "@kodama/chat";
import type { Member, Room } from "@kodama/client";
import { Button, Dialog, DialogActions, DialogBody, ErrorNotice, Field } from "@kodama/ui";
import { parseRoute } from "@kodama/ui/browser";
import { useT } from "@kodama/ui/i18n";
import { ConfirmDialog, useAction } from "@kodama/ui/requests";
import { isRoomName, MAX_ROOM_NAME } from "@kodama/ui/text";
import { type FormEvent, useState } from "react";
import { navigate } from "../../browser/router";
import { useChannelNamed } from "../channels/useChannelNamed";
import { BanDialog } from "../moderation/BanDialog";
import { BanListDialog } from "../moderation/BanListDialog";
import { AddMembersDialog } from "./AddMembersDialog";
import { TopicDialog } from "./TopicDialog";

/** The room action that the user selected. */
export type RoomAction =
  | { readonly kind: "rename" | "topic" | "archive" | "leave" | "delete" | "invite" | "bans" }
  | { readonly kind: "remove" | "handOver" | "ban"; readonly member: Member };

/** Renders the dialog for the selected action. */
export function RoomActionDialog({
  room,
  change,
  onClose,
}: {
  readonly room: Room;
  readonly change: RoomAction;
  readonly onClose: () => void;
}) {
  const t = useT();
  const chat = useChat();
  const name = useRoomTitle(room);
  const closeRoom = () => {
    const route = parseRoute(location.pathname);
    if (route.page === "room" && route.roomId === room.roomId) {
      navigate({ page: "home" }, "replace");
    } else if ("context" in route && route.context?.roomId === room.roomId) {
      navigate({ ...route, context: undefined }, "replace");
    }
  };
  switch (change.kind) {
    case "rename":
      return <RenameDialog room={room} onClose={onClose} />;
    case "topic":
      return <TopicDialog room={room} onClose={onClose} />;
    case "invite":
      return <AddMembersDialog room={room} onClose={onClose} />;
    case "ban":
      return <BanDialog roomId={room.roomId} user={change.member} onClose={onClose} />;
    case "bans":
      return <BanListDialog roomId={room.roomId} onClose={onClose} />;
    case "archive":
      return (
        <ConfirmDialog
          title={t("admin.archive.title", { name })}
          hint={t("admin.archive.hint")}
          action={t("admin.archive")}
          onClose={onClose}
          onConfirm={() => chat.rooms.archive(room.roomId, true)}
        />
      );
    case "handOver":
      return (
        <ConfirmDialog
          title={t("members.handOver.confirm", { name: change.member.displayName })}
          hint={t("members.handOver.hint")}
          action={t("members.handOver")}
          onClose={onClose}
          onConfirm={() => chat.members.setRole(room.roomId, change.member.userId, "owner")}
        />
      );
    case "leave":
      return (
        <ConfirmDialog
          title={t("admin.leave.title", { name })}
          hint={t(
            room.roomType === "channel" ? "admin.leave.hint.channel" : "admin.leave.hint.group",
          )}
          action={t("admin.leave")}
          onClose={onClose}
          onConfirm={() => chat.rooms.leave(room.roomId).then(closeRoom)}
        />
      );
    case "delete":
      return (
        <ConfirmDialog
          title={t("admin.delete.title", { name })}
          hint={t("admin.delete.hint")}
          action={t("admin.delete")}
          onClose={onClose}
          onConfirm={() => chat.rooms.delete(room.roomId).then(closeRoom)}
        />
      );
    case "remove":
      return (
        <ConfirmDialog
          title={t("members.remove.confirm", { name: change.member.displayName })}
          hint={t("admin.remove.hint")}
          action={t("members.remove")}
          onClose={onClose}
          onConfirm={() => chat.members.remove(room.roomId, change.member.userId)}
        />
      );
  }
}

function RenameDialog({ room, onClose }: { readonly room: Room; readonly onClose: () => void }) {
  const t = useT();
  const chat = useChat();
  const [name, setName] = useState(room.name ?? "");
  const saving = useAction();
  const isNewName = room.roomType === "channel" && isRoomName(name) && name !== room.name;
  const namesake = useChannelNamed(isNewName ? name.trim() : "").value;
  const isTaken = namesake !== undefined && namesake.roomId !== room.roomId;
  const valid = isRoomName(name) && !isTaken;
  const submit = async (event: FormEvent) => {
    event.preventDefault();
    if (valid && (await saving.run(() => chat.rooms.rename(room.roomId, name.trim())))) {
      onClose();
    }
  };
  return (
    <Dialog open onClose={onClose} title={t("admin.rename.title", { name: useRoomTitle(room) })}>
      <form onSubmit={(event) => void submit(event)}>
        <DialogBody>
          <Field
            data-autofocus
            label={t("create.name")}
            value={name}
            autoComplete="off"
            onChange={(event) => setName(event.target.value)}
            error={
              valid
                ? undefined
                : isTaken
                  ? t("create.taken")
                  : t("error.roomName.form", { max: MAX_ROOM_NAME })
            }
          />
          {saving.error !== null && <ErrorNotice>{saving.error}</ErrorNotice>}
        </DialogBody>
        <DialogActions>
          <Button onClick={onClose}>{t("app.cancel")}</Button>
          <Button kind="primary" type="submit" busy={saving.busy} disabled={!valid}>
            {t("app.save")}
          </Button>
        </DialogActions>
      </form>
    </Dialog>
  );
}
