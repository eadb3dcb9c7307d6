import type { RequestKind } from "@kodama/client";
import { useT } from "@kodama/ui/i18n";
import { useChat, useChatState } from "../../../chat/context";
import { findMentions } from "../../../markdown/usernames";
import { draftKeyOf } from "../../drafts/draftKey";
import { draftsOf } from "../../drafts/plugin";
import { RequestForm } from "../../tasks/RequestForm";
import type { DraftDialogProps } from "./types";

/** Adds a task or an approval to the draft, which the user then sends or schedules. */
export function DraftRequestDialog({
  kind,
  room: { roomId },
  content,
  options: { request, threadSeq },
  onClose,
}: DraftDialogProps & { readonly kind: RequestKind }) {
  const t = useT();
  const drafts = draftsOf(useChat());
  const users = useChatState((state) => state.users);
  const mentionedIds = findMentions(content, users.values()).flatMap(({ userId }) => userId ?? []);
  return (
    <RequestForm
      roomId={roomId}
      kind={kind}
      current={request?.kind === kind ? request : undefined}
      source={{ text: content, mentionedIds }}
      textsOf={() => ({ title: t(`composer.${kind}`), action: t("request.addToDraft") })}
      onSubmit={async (next) =>
        drafts.update(draftKeyOf(roomId, threadSeq), { request: next, confirm: false })
      }
      onClose={onClose}
    />
  );
}
