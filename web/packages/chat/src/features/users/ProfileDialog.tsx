import type { ProfileDetailsChange } from "@kodama/client";
import { Button, Dialog, DialogActions, DialogBody, ErrorNotice, Field } from "@kodama/ui";
import { useCurrentLanguage, useT } from "@kodama/ui/i18n";
import { useAction } from "@kodama/ui/requests";
import { isDisplayName, isReading } from "@kodama/ui/text";
import { type FormEvent, useState } from "react";
import { useChat, useChatState } from "../../chat/context";
import { AvatarField } from "./AvatarField";
import { ProfileDetailsFields } from "./ProfileDetailsFields";
import { useProfile } from "./useProfile";
import { WorkingHoursField } from "./WorkingHoursField";

/** Edits the user's profile. */
export function ProfileDialog({ onClose }: { readonly onClose: () => void }) {
  const t = useT();
  const chat = useChat();
  const self = useChatState((state) => state.self);
  const [name, setName] = useState(self.displayName);
  const [reading, setReading] = useState(self.reading ?? "");
  const [hours, setHours] = useState(self.workingHours ?? null);
  const [details, setDetails] = useState<ProfileDetailsChange>({});
  const profile = useProfile(self.userId).value ?? self;
  const asksReading =
    useCurrentLanguage() === "ja" || /\p{sc=Han}/u.test(name) || !!(self.reading || reading);
  const saving = useAction();
  const valid = isDisplayName(name) && isReading(reading);
  const save = async (event: FormEvent) => {
    event.preventDefault();
    const workingHours = hours !== null && hours.days.length > 0 ? hours : null;
    const change = { displayName: name.trim(), reading: reading.trim(), workingHours, ...details };
    if (valid && (await saving.run(() => chat.changeProfile((api) => api.updateMe(change))))) {
      chat.notify(t("profile.saved"));
      onClose();
    }
  };
  return (
    <Dialog open onClose={onClose} title={t("profile.title")}>
      <form onSubmit={(event) => void save(event)} className="flex min-h-0 flex-col">
        <DialogBody>
          <AvatarField />
          <div className="space-y-5 pb-1">
            <Field
              data-autofocus
              label={t("auth.displayName")}
              value={name}
              onChange={(event) => setName(event.target.value)}
              error={isDisplayName(name) ? undefined : t("error.displayName.form")}
              autoComplete="name"
            />
            {asksReading && (
              <Field
                label={t("profile.reading")}
                hint={t("profile.reading.hint")}
                value={reading}
                onChange={(event) => setReading(event.target.value)}
                error={isReading(reading) ? undefined : t("profile.reading.form")}
                autoComplete="off"
              />
            )}
            <ProfileDetailsFields profile={profile} change={details} onChange={setDetails} />
            <WorkingHoursField hours={hours} onChange={setHours} />
            {saving.error !== null && <ErrorNotice>{saving.error}</ErrorNotice>}
          </div>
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
