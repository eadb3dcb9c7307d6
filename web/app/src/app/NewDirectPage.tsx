import { useChat, useChatState } from "@kodama/chat";
import { directRoomWith, jobOf, ProfileButton } from "@kodama/chat/users";
import type { User } from "@kodama/client";
import { Avatar, IconButton } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { LoadStatus, useLoad } from "@kodama/ui/requests";
import { Phone } from "lucide-react";
import { useCallback } from "react";
import { navigate } from "../browser/router";
import { requestCall } from "../features/calls/store";
import { FirstMessageComposer } from "../features/composer/FirstMessageComposer";
import { Page } from "../ui/Page";

/** A direct conversation before its first message. It is replaced by the room once that exists. */
export default function NewDirectPage({ userId }: { readonly userId: string }) {
  const t = useT();
  const chat = useChat();
  const user = useChatState((state) => state.users.get(userId));
  const room = useChatState((state) => directRoomWith(state, userId));
  const hasMoreRooms = useChatState((state) => state.roomsCursor !== undefined);
  const lookup = useLoad(
    async (signal) => {
      const found = await chat.client.api.user(userId, { signal });
      chat.users.update([found]);
      return hasMoreRooms ? chat.rooms.find(found.username, signal) : [];
    },
    [chat, userId, hasMoreRooms],
  );
  const open = useCallback((roomId: string) => navigate({ page: "room", roomId }, "replace"), []);
  return (
    <Page
      title={user?.displayName ?? t("sidebar.new.direct")}
      actionsSlot={user && !user.deactivated && <FirstCallButton user={user} />}
      footerSlot={user && <FirstMessageComposer user={user} room={room} onRoom={open} />}
    >
      {user ? (
        <div className="flex flex-col items-center gap-1 pt-[12vh] text-center wrap-anywhere">
          <ProfileButton userId={userId} className="flex flex-col items-center gap-3 rounded-xl">
            <Avatar id={userId} name={user.displayName} size="large" />
            <bdi translate="no" className="text-center text-xl font-bold">
              {user.displayName}
            </bdi>
          </ProfileButton>
          <bdi translate="no" className="text-ink-soft">
            {jobOf(user) || `@${user.username}`}
          </bdi>
          <p className="mt-3 text-sm text-ink-faint">{t("room.empty.hint")}</p>
        </div>
      ) : (
        <LoadStatus of={lookup} />
      )}
    </Page>
  );
}

function FirstCallButton({ user }: { readonly user: User }) {
  const t = useT();
  const chat = useChat();
  const call = async () => requestCall(chat, (await chat.rooms.direct(user)).roomId);
  return (
    <IconButton
      label={t("call.start")}
      onClick={() => void chat.attempt(call)}
      className="max-md:size-11"
    >
      <Phone size={18} strokeWidth={1.75} aria-hidden="true" />
    </IconButton>
  );
}
