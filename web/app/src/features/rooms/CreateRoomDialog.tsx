import { useChat, useChatState, useIsGuest, usePermission } from "@kodama/chat";
import { openDirect } from "@kodama/chat/users";
import type { NewRoom, User } from "@kodama/client";
import {
  Button,
  Dialog,
  DialogActions,
  DialogBody,
  ErrorNotice,
  Field,
  Setting,
  Switch,
} from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { useAction } from "@kodama/ui/requests";
import { isRoomName, MAX_ROOM_NAME } from "@kodama/ui/text";
import { type FormEvent, useState } from "react";
import { navigate } from "../../browser/router";
import { useChannelNamed } from "../channels/useChannelNamed";
import { UserPicker } from "../users/UserPicker";

export type CreateKind = "channel" | "direct";

/** Creates a public or private channel, or a direct room, and opens it. */
export default function CreateRoomDialog({
  kind,
  onClose,
}: {
  readonly kind: CreateKind;
  readonly onClose: () => void;
}) {
  return kind === "direct" ? (
    <DirectDialog onClose={onClose} />
  ) : (
    <ChannelDialog onClose={onClose} />
  );
}

function ChannelDialog({ onClose }: { readonly onClose: () => void }) {
  const t = useT();
  const chat = useChat();
  const mayBePublic = usePermission("create_channels");
  const [wantsPrivate, setWantsPrivate] = useState(false);
  const kind = wantsPrivate || !mayBePublic ? "group" : "channel";
  const [name, setName] = useState("");
  const [users, setUsers] = useState<readonly User[]>([]);
  const creating = useAction();
  const named = name.trim() !== "";
  const { value: existing, reload } = useChannelNamed(
    kind === "channel" && isRoomName(name) ? name.trim() : "",
  );
  const valid = named ? isRoomName(name) && !existing : kind === "group" && users.length > 0;
  const submit = async (event: FormEvent) => {
    event.preventDefault();
    if (!valid) {
      return;
    }
    const room: NewRoom = {
      roomType: kind,
      ...(named ? { name: name.trim() } : {}),
      memberIds: users.map((user) => user.userId),
    };
    const done = await creating.run(async () => {
      const { roomId } = await chat.rooms.create(
        kind === "channel" ? { ...room, membersManage: true } : room,
      );
      navigate({ page: "room", roomId });
    });
    if (done) {
      onClose();
    } else {
      void reload(); // The name may have been taken since the last lookup.
    }
  };
  return (
    <Dialog open onClose={onClose} title={t("create.channel.title")}>
      <form onSubmit={(event) => void submit(event)} className="flex min-h-0 flex-col">
        <DialogBody>
          <div className="space-y-4">
            <Field
              data-autofocus
              label={t("create.name")}
              value={name}
              autoComplete="off"
              placeholder={t(`create.name.${kind}`)}
              onChange={(event) => setName(event.target.value)}
              error={
                named && !isRoomName(name)
                  ? t("error.roomName.form", { max: MAX_ROOM_NAME })
                  : existing && t("create.taken")
              }
            />
            {existing && (
              <Button
                className="max-w-full"
                onClick={() => {
                  navigate({ page: "room", roomId: existing.roomId });
                  onClose();
                }}
              >
                <span className="truncate">{t("create.taken.open", { name: existing.name })}</span>
              </Button>
            )}
            <Setting label={t("room.group")} hint={t(`create.${kind}.hint`)}>
              <Switch
                label={t("room.group")}
                isOn={kind === "group"}
                disabled={!mayBePublic}
                onChange={setWantsPrivate}
              />
            </Setting>
            <UserPicker chosen={users} onChange={setUsers} />
            {creating.error !== null && !existing && <ErrorNotice>{creating.error}</ErrorNotice>}
          </div>
        </DialogBody>
        <DialogActions>
          <Button onClick={onClose}>{t("app.cancel")}</Button>
          <Button kind="primary" type="submit" busy={creating.busy} disabled={!valid}>
            {t("create.submit")}
          </Button>
        </DialogActions>
      </form>
    </Dialog>
  );
}

function DirectDialog({ onClose }: { readonly onClose: () => void }) {
  const t = useT();
  const chat = useChat();
  const selfId = useChatState((state) => state.self.userId);
  // Guests cannot create groups.
  const isGuest = useIsGuest();
  const [users, setUsers] = useState<readonly User[]>([]);
  const opening = useAction();
  const open = async (chosen: readonly User[]) => {
    const others = chosen.filter(({ userId }) => userId !== selfId);
    const first = others[0] ?? chosen[0];
    if (first === undefined) {
      return;
    }
    const done = await opening.run(async () => {
      if (others.length < 2) {
        return openDirect(chat, navigate, first);
      }
      const memberIds = others.map(({ userId }) => userId);
      const { roomId } = await chat.rooms.create({ roomType: "group", memberIds });
      navigate({ page: "room", roomId });
    }, first.userId);
    if (done) {
      onClose();
    }
  };
  return (
    <Dialog
      open
      onClose={onClose}
      title={t("create.direct.title")}
      {...(!isGuest && { hint: t("create.direct.hint") })}
    >
      <DialogBody>
        <div className="space-y-4">
          <UserPicker
            single={isGuest}
            includesSelf
            hidesBots
            chosen={users}
            onChange={isGuest ? open : setUsers}
          />
          {opening.error !== null && <ErrorNotice>{opening.error}</ErrorNotice>}
        </div>
      </DialogBody>
      <DialogActions>
        {users.length === 0 && (
          <Button busy={opening.busy} onClick={() => void open([chat.store.getState().self])}>
            {t("room.notes")}
          </Button>
        )}
        {!isGuest && (
          <Button
            kind="primary"
            busy={opening.busy}
            disabled={users.length === 0}
            onClick={() => void open(users)}
          >
            {t("create.direct.submit")}
          </Button>
        )}
      </DialogActions>
    </Dialog>
  );
}
