import { useChat, useChatState } from "@kodama/chat";
import { setBlocked } from "@kodama/chat/moderation";
import { Dialog, DialogBody, Empty } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { UserListItem } from "../users/UserListItem";

/** Lists the users that this user has blocked. */
export function BlockedUsersDialog({ onClose }: { readonly onClose: () => void }) {
  const t = useT();
  const chat = useChat();
  const blocked = useChatState((state) => state.blocked);
  return (
    <Dialog open onClose={onClose} title={t("blocks.title")} hint={t("blocks.hint")}>
      <DialogBody>
        {blocked.size === 0 && <Empty title={t("blocks.none")} />}
        <ul className="pb-3">
          {[...blocked].map((userId) => (
            <UserListItem
              key={userId}
              userId={userId}
              removeLabel={t("unblock.submit")}
              onRemove={() => setBlocked(chat, userId, false)}
            />
          ))}
        </ul>
      </DialogBody>
    </Dialog>
  );
}
