import type { RequestKind } from "@kodama/client";
import { useT } from "@kodama/ui/i18n";
import { useChat } from "../../../chat/context";
import { RequestForm } from "../../tasks/RequestForm";
import { Excerpt } from "../Excerpt";
import type { MessageDialogProps } from "./openDialog";

/** Makes a message a task or an approval, or reassigns it. */
export default function RequestDialog({ message, onClose }: MessageDialogProps) {
  const t = useT();
  const { client } = useChat();
  const { roomId, request, content, timestamp, mentions = [] } = message;
  const textsOf = (kind: RequestKind) =>
    request
      ? { title: t("request.change"), action: t("app.save") }
      : { title: t(`request.make.${kind}`), action: t(`request.create.${kind}`) };
  const assignees = request?.assignees.filter(({ status }) => status !== "returned") ?? [];
  return (
    <RequestForm
      roomId={roomId}
      kind={request?.kind ?? "task"}
      canSwitch={!request && message.userId === client.userId}
      current={request && { ...request, assigneeIds: assignees.map(({ userId }) => userId) }}
      source={{
        text: content,
        timestamp,
        mentionedIds: mentions.flatMap(({ userId }) => userId ?? []),
      }}
      textsOf={textsOf}
      onSubmit={async (input) => client.changes.setRequest(message, input)}
      onClose={onClose}
    >
      <p className="flex border-s-3 border-line-strong ps-2.5 text-sm">
        <Excerpt message={message} />
      </p>
    </RequestForm>
  );
}
