import { useChat } from "@kodama/chat";
import { Dialog, DialogBody, Empty } from "@kodama/ui";
import { useDates, useT } from "@kodama/ui/i18n";
import { isEmptyList, LoadMore, usePages } from "@kodama/ui/requests";
import { useCallback } from "react";
import { UserListItem } from "../users/UserListItem";

/** Lists the users who are banned from a room. */
export function BanListDialog({
  roomId,
  onClose,
}: {
  readonly roomId: string;
  readonly onClose: () => void;
}) {
  const t = useT();
  const dates = useDates();
  const { api } = useChat().client;
  const bans = usePages(
    useCallback(async () => ({ items: await api.moderation.bans(roomId) }), [api, roomId]),
  );
  const lift = async (userId: string) => {
    await api.moderation.unban(roomId, userId);
    bans.change((items) => items.filter((ban) => ban.userId !== userId));
  };
  return (
    <Dialog open onClose={onClose} title={t("bans.title")} hint={t("bans.hint")}>
      <DialogBody>
        <ul>
          {bans.items.map(({ userId, until }) => (
            <UserListItem
              key={userId}
              userId={userId}
              note={
                until
                  ? t("bans.until", { when: dates.dateTime(new Date(until)) })
                  : t("ban.permanent")
              }
              removeLabel={t("bans.lift")}
              onRemove={() => lift(userId)}
            />
          ))}
        </ul>
        {isEmptyList(bans) && <Empty title={t("bans.none")} />}
        <LoadMore pages={bans} />
      </DialogBody>
    </Dialog>
  );
}
