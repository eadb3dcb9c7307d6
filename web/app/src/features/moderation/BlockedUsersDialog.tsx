import { useChat, useChatState } from "@kodama/react/internal/chat/context";
import { setBlocked } from "@kodama/react/internal/features/moderation/actions";
import { useT } from "@kodama/react/internal/i18n/i18n";
import { Dialog, DialogBody } from "@kodama/react/internal/ui/Dialog";
import { Empty } from "@kodama/react/internal/ui/Notice";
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
