import { ProblemError } from "@kodama/client";
import { Avatar, Button, ErrorNotice } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { ConfirmButton, type PolicyReason, policyReasonOf, useAction } from "@kodama/ui/requests";
import { type ChangeEvent, useRef, useState } from "react";
import { useChat, useChatState } from "../../chat/context";
import { cropToSquare } from "./cropAvatar";

/** The user's avatar. A newly selected image is saved immediately. */
export function AvatarField() {
  const t = useT();
  const chat = useChat();
  const self = useChatState((state) => state.self);
  const file = useRef<HTMLInputElement>(null);
  const changing = useAction();
  const [failure, setFailure] = useState<PolicyReason | "profile.picture.form">();
  const choose = async ({ target }: ChangeEvent<HTMLInputElement>) => {
    const [chosen] = target.files ?? [];
    target.value = ""; // Allows selecting the same file again.
    if (chosen) {
      setFailure(undefined);
      await changing.run(async () => {
        const image = await cropToSquare(chosen);
        await chat
          .changeProfile((api) => api.setPicture(image))
          .catch((error: unknown) => {
            const reason = policyReasonOf(error);
            if (!reason && !(error instanceof ProblemError && error.code === "invalid")) {
              throw error;
            }
            setFailure(reason ?? "profile.picture.form");
          });
      });
    }
  };
  return (
    <div className="mb-5">
      <div className="flex items-center gap-4">
        <Avatar id={self.userId} name={self.displayName} size="large" />
        <div className="flex min-w-0 flex-wrap gap-2">
          <Button busy={changing.busy} onClick={() => file.current?.click()}>
            {t("profile.picture.choose")}
          </Button>
          {self.pictureUrl !== undefined && (
            <ConfirmButton
              kind="quiet"
              busy={changing.busy}
              title={t("profile.picture.remove.title")}
              hint={t("confirm.permanent")}
              onConfirm={() => chat.changeProfile((api) => api.removePicture())}
            >
              {t("profile.picture.remove")}
            </ConfirmButton>
          )}
        </div>
        <input
          ref={file}
          type="file"
          accept="image/*"
          hidden
          aria-label={t("profile.picture.choose")}
          onChange={(event) => void choose(event)}
        />
      </div>
      {changing.error !== null && <ErrorNotice>{changing.error}</ErrorNotice>}
      {failure && <ErrorNotice>{t(failure)}</ErrorNotice>}
    </div>
  );
}
