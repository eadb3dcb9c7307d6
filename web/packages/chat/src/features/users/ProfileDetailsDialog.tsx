import type { ProfileDetailsChange, User } from "@kodama/client";
import { useT } from "@kodama/ui/i18n";
import { FormDialog, LoadStatus } from "@kodama/ui/requests";
import { useState } from "react";
import { useChat } from "../../chat/context";
import { ProfileDetailsFields } from "./ProfileDetailsFields";
import { useProfile } from "./useProfile";

/** Lets an administrator edit another user's job title, department and phone number. */
export function ProfileDetailsDialog({
  user,
  onClose,
}: {
  readonly user: User;
  readonly onClose: () => void;
}) {
  const t = useT();
  const chat = useChat();
  const profile = useProfile(user.userId);
  const [change, setChange] = useState<ProfileDetailsChange>({});
  const save = async () => {
    await chat.client.api.admin.changePerson(user.userId, change);
    chat.notify(t("profile.saved"));
  };
  return (
    <FormDialog
      title={t("profile.of", { name: user.displayName })}
      action={t("app.save")}
      isValid={profile.value !== undefined}
      onSubmit={save}
      onClose={onClose}
    >
      {profile.value ? (
        <ProfileDetailsFields profile={profile.value} change={change} onChange={setChange} />
      ) : (
        <LoadStatus of={profile} />
      )}
    </FormDialog>
  );
}
