import { useChat } from "@kodama/chat";
import type { User } from "@kodama/client";
import { useT } from "@kodama/ui/i18n";
import { FormDialog } from "@kodama/ui/requests";
import { useState } from "react";
import { DurationSelect } from "../../ui/DurationSelect";

const DURATIONS_S = [1, 24, 7 * 24, 30 * 24].map((hours) => hours * 3_600);

/** Bans a member from a room, permanently or for a period. */
export function BanDialog({
  roomId,
  user,
  onClose,
}: {
  readonly roomId: string;
  readonly user: User;
  readonly onClose: () => void;
}) {
  const t = useT();
  const chat = useChat();
  const [seconds, setSeconds] = useState(0);
  const ban = async () => {
    const until = seconds > 0 ? new Date(Date.now() + seconds * 1000).toISOString() : undefined;
    await chat.client.api.moderation.ban(roomId, user.userId, until);
    await chat.members.refresh(roomId);
  };
  return (
    <FormDialog
      title={t("ban.title", { name: user.displayName })}
      hint={t("ban.hint")}
      action={t("ban.submit")}
      kind="danger"
      isValid
      onSubmit={ban}
      onClose={onClose}
    >
      <DurationSelect
        label={t("ban.duration")}
        zeroLabel={t("ban.permanent")}
        presets={DURATIONS_S}
        value={seconds}
        onChange={setSeconds}
      />
    </FormDialog>
  );
}
