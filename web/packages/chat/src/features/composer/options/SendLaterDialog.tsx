import { useT } from "@kodama/ui/i18n";
import { useEffect } from "react";
import { useChat, useChatState } from "../../../chat/context";
import { useUploads } from "../../attachments/useUploads";
import { draftKeyOf } from "../../drafts/draftKey";
import { draftsOf } from "../../drafts/plugin";
import { codePoints, hasEmptyCodeBlock, trimContent } from "../../input/content";
import { ScheduleDialog } from "../../scheduled/ScheduleDialog";
import { scheduleMessage, type When } from "../../scheduled/scheduleMessage";
import { nextWorkStart } from "../../users/nextWorkStart";
import type { DraftDialogProps } from "./types";

/** Schedules the draft. Its text and files stay in the composer until the server has stored it. */
export function SendLaterDialog({
  room: { roomId },
  content,
  options,
  hours,
  onClose,
}: DraftDialogProps) {
  const t = useT();
  const chat = useChat();
  const draftKey = draftKeyOf(roomId, options.threadSeq);
  const { uploads, all } = useUploads(draftKey);
  useEffect(() => all.renew(draftKey), [all, draftKey]);
  const fileIds = uploads.flatMap(({ attachment }) => attachment?.fileId ?? []);
  const excess = codePoints(content) - useChatState((state) => state.maxContent);
  const obstacle = [
    content.trim() === "" && uploads.length === 0 && t("scheduled.empty"),
    excess > 0 && t("composer.tooLong", { count: excess }),
    hasEmptyCodeBlock(content) && t("composer.emptyCode"),
    uploads.some(({ failure }) => failure) && t("scheduled.uploadFailed"),
    fileIds.length < uploads.length && t("scheduled.uploading"),
  ].find(Boolean);
  const workStart = hours ? nextWorkStart(hours, new Date()) : undefined;

  const schedule = async (when: When) => {
    const message = {
      ...options,
      roomId,
      content: trimContent(content),
      ...(fileIds.length > 0 && { fileIds }),
    };
    await scheduleMessage(chat, message, when);
    if (uploads.length > 0) {
      all.release(draftKey, uploads);
    }
    draftsOf(chat).sent(draftKey, content);
  };

  return (
    <ScheduleDialog
      request={options.request}
      hasFiles={uploads.length > 0}
      title={t("composer.later")}
      action={t("scheduled.action")}
      suggestion={workStart && { label: t("scheduled.workStart"), at: workStart }}
      isValid={!obstacle}
      onSubmit={schedule}
      onClose={onClose}
    >
      {obstacle && (
        <p role="status" className="rounded-lg bg-warn-soft px-3 py-2 text-sm text-warn-ink">
          {obstacle}
        </p>
      )}
    </ScheduleDialog>
  );
}
