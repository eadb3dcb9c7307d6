import { useChatState, useIsManaged } from "@kodama/chat";
import { usePlainText } from "@kodama/chat/content";
import { Button, Dialog, DialogBody, Setting } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { type ComponentProps, useState } from "react";
import { StatusDialog } from "../users/StatusDialog";
import { PauseSetting } from "./PauseSetting";

/** The user's status and the notification pause. The user's own avatar opens it. */
export default function AvailabilityDialog({
  emojiSlot,
  onClose,
}: ComponentProps<typeof StatusDialog>) {
  const t = useT();
  const status = useChatState(({ self }) => self.status);
  const text = usePlainText([status?.emoji, status?.text].filter(Boolean).join(" "));
  const isManaged = useIsManaged();
  const [isEditing, setEditing] = useState(false);
  return (
    <Dialog open onClose={onClose} title={t("availability.title")}>
      <DialogBody>
        <div className="divide-y divide-line pb-2 wrap-anywhere">
          {!isManaged && (
            <Setting label={t("status.title")} hint={text || undefined}>
              <Button onClick={() => setEditing(true)}>{t("status.set")}</Button>
            </Setting>
          )}
          <PauseSetting />
        </div>
      </DialogBody>
      {isEditing && <StatusDialog emojiSlot={emojiSlot} onClose={() => setEditing(false)} />}
    </Dialog>
  );
}
