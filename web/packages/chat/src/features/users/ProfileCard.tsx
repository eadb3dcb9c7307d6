import type { User } from "@kodama/client";
import { Button, Dialog, ErrorNotice, Floating } from "@kodama/ui";
import { host, useNavigation, useWidth } from "@kodama/ui/browser";
import { useT } from "@kodama/ui/i18n";
import { useAction } from "@kodama/ui/requests";
import { MessageCircle } from "lucide-react";
import { useRef, useState } from "react";
import { useChat, useChatState, useIsManaged } from "../../chat/context";
import { useName } from "../../chat/store/names";
import { openDirect } from "./openDirect";
import { ProfileDetailsDialog } from "./ProfileDetailsDialog";
import { ProfileDialog } from "./ProfileDialog";
import { UserProfile } from "./UserProfile";

/** A user's profile beside the element that opened it. On phones and over a dialog, it is a dialog. */
export default function ProfileCard({
  userId,
  anchor,
  onClose,
}: {
  readonly userId: string;
  readonly anchor: HTMLElement;
  readonly onClose: () => void;
}) {
  const t = useT();
  const name = useName(userId);
  const cached = useChatState((state) => state.users.get(userId));
  const user = cached ?? { userId, username: "", displayName: name };
  const isSelf = useChatState((state) => state.self.userId === userId);
  const isModal = useWidth() === "narrow" || anchor.closest("[role=dialog]") !== null;
  const [isEditing, setEditing] = useState(false);
  const control = useRef(anchor);
  control.current = anchor;
  const close = () => {
    onClose();
    anchor.closest<HTMLElement>("button, [tabindex]")?.focus({ preventScroll: true });
  };
  if (isEditing) {
    return isSelf ? (
      <ProfileDialog onClose={close} />
    ) : (
      <ProfileDetailsDialog user={user} onClose={close} />
    );
  }
  const content = (
    <UserProfile
      user={user}
      hasName
      actionsSlot={<Actions user={user} onEdit={() => setEditing(true)} onDone={onClose} />}
    />
  );
  return isModal ? (
    <Dialog open onClose={onClose} title={t("profile.title")}>
      <div className="quiet-scroll min-h-0 overflow-y-auto pb-2 [--around:var(--paper)]">
        {content}
      </div>
    </Dialog>
  ) : (
    <Floating
      control={control}
      align="start"
      aria-label={t("profile.of", { name })}
      onOpenAutoFocus={(event) => {
        event.preventDefault();
        (event.currentTarget as HTMLElement).focus({ preventScroll: true });
      }}
      onClose={onClose}
      onEscape={close}
      className="quiet-scroll max-h-(--available-height) w-84 overflow-y-auto rounded-2xl pb-2 [--around:var(--raise)]"
    >
      {content}
    </Floating>
  );
}

function Actions({
  user,
  onEdit,
  onDone,
}: {
  readonly user: User;
  readonly onEdit: () => void;
  readonly onDone: () => void;
}) {
  const t = useT();
  const chat = useChat();
  const mayEdit = useChatState(
    ({ self }) => self.userId === user.userId || (!!self.admin && !user.bot),
  );
  const isManaged = useIsManaged();
  const { navigate } = useNavigation();
  const opening = useAction();
  return (
    user.username !== "" &&
    !isManaged &&
    !host.isEmbedded && (
      <>
        <div className="mt-4 flex flex-wrap gap-2">
          {!user.deactivated && (
            <Button
              kind="primary"
              busy={opening.busy}
              onClick={() => void opening.run(() => openDirect(chat, navigate, user).then(onDone))}
            >
              <MessageCircle size={16} aria-hidden="true" />
              <span>{t("profile.message")}</span>
            </Button>
          )}
          {mayEdit && <Button onClick={onEdit}>{t("profile.edit")}</Button>}
        </div>
        {opening.error !== null && <ErrorNotice>{opening.error}</ErrorNotice>}
      </>
    )
  );
}
