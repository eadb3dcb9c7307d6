import { useChat, useChatState, useIsGuest, useRoomTitle } from "@kodama/chat";
import { managesAsMember } from "@kodama/chat/messages";
import { isGroupMessage, type Room, type User } from "@kodama/client";
import {
  Button,
  Dialog,
  DialogActions,
  DialogBody,
  ErrorNotice,
  Setting,
  Switch,
} from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { useAction } from "@kodama/ui/requests";
import { useMemo, useState } from "react";
import { navigate } from "../../browser/router";
import { UserPicker } from "../users/UserPicker";
import { useRoomRights } from "./details/permissions";

/** Adds members to a room. For a group message, it opens a separate conversation by default. */
export function AddMembersDialog({
  room,
  initial = [],
  onClose,
}: {
  readonly room: Room;
  /** The users that are chosen at first. */
  readonly initial?: readonly User[];
  readonly onClose: () => void;
}) {
  const t = useT();
  const chat = useChat();
  const colleaguesOnly = managesAsMember(room, useIsGuest());
  const [users, setUsers] = useState(initial);
  const members = useChatState((state) => state.members.get(room.roomId));
  const inviting = useAction();
  const excluded = useMemo(() => new Set(members?.byId.keys()), [members]);
  const { edits } = useRoomRights(room);
  // Fixed, so that a concurrent rename cannot share the history.
  const [isDirect] = useState(isGroupMessage(room));
  const [sharesHistory, setSharesHistory] = useState(!isDirect);
  const openSeparately = async () => {
    const others = [...(members?.byId.values() ?? [])].filter(
      ({ userId, bot, deactivated }) => userId !== chat.client.userId && !bot && !deactivated,
    );
    const memberIds = [...others, ...users].map(({ userId }) => userId);
    const { roomId } = await chat.rooms.create({
      roomType: memberIds.length > 1 ? "group" : "direct",
      memberIds,
    });
    navigate({ page: "room", roomId });
  };
  const invite = async () => {
    if (
      await inviting.run(
        sharesHistory ? () => chat.members.invite(room.roomId, users) : openSeparately,
      )
    ) {
      onClose();
    }
  };
  return (
    <Dialog
      open
      onClose={onClose}
      title={t("invite.title", { name: useRoomTitle(room) })}
      {...(isDirect && {
        hint: t(sharesHistory ? "invite.history.shared" : "invite.history.separate"),
      })}
    >
      <DialogBody>
        {isDirect && edits && (
          <Setting label={t("invite.history")}>
            <Switch label={t("invite.history")} isOn={sharesHistory} onChange={setSharesHistory} />
          </Setting>
        )}
        <UserPicker
          chosen={users}
          onChange={setUsers}
          excluded={excluded}
          hidesBots={colleaguesOnly}
          hidesGuests={colleaguesOnly}
        />
        {inviting.error !== null && <ErrorNotice>{inviting.error}</ErrorNotice>}
      </DialogBody>
      <DialogActions>
        <Button onClick={onClose}>{t("app.cancel")}</Button>
        <Button
          kind="primary"
          busy={inviting.busy}
          disabled={users.length === 0 || !(sharesHistory || members?.complete)}
          onClick={() => void invite()}
        >
          {!sharesHistory
            ? t("create.direct.submit")
            : users.length === 0
              ? t("members.invite")
              : t("invite.submit", { count: users.length })}
        </Button>
      </DialogActions>
    </Dialog>
  );
}
