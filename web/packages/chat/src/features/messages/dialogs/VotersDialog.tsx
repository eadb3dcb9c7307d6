import type { Message } from "@kodama/client";
import { Dialog, DialogBody } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { isEmptyList, LoadMore, usePages } from "@kodama/ui/requests";
import { useCallback } from "react";
import { useChat } from "../../../chat/context";
import { useUsers } from "../../../chat/store/useUsers";
import { usePlainText } from "../../../content/useSummary";
import type { MessageDialogProps } from "./openDialog";
import { UserItem } from "./UserItem";

/** Lists all voters of each option of a poll that is not anonymous. */
export default function VotersDialog({ message, onClose }: MessageDialogProps) {
  const t = useT();
  return (
    <Dialog open onClose={onClose} title={t("poll.voters")}>
      <DialogBody isText>
        {[...(message.poll?.options.keys() ?? [])].map((index) => (
          <Voters key={index} message={message} index={index} />
        ))}
      </DialogBody>
    </Dialog>
  );
}

function Voters({
  message: { roomId, seq, poll },
  index,
}: {
  readonly message: Message;
  readonly index: number;
}) {
  const t = useT();
  const { changes } = useChat().client.api;
  const option = poll?.options[index];
  const text = usePlainText(option?.text ?? "");
  const pages = usePages(
    useCallback(
      async (cursor: string | undefined, signal: AbortSignal) => {
        const page = await changes.voters(roomId, seq, index, { cursor }, { signal });
        return { items: page.userIds, nextCursor: page.nextCursor };
      },
      [changes, roomId, seq, index],
    ),
  );
  const users = useUsers(pages.items);
  const isComplete = !pages.loading && !pages.loadMore && pages.failure == null;
  return (
    <section aria-label={text} className="pb-4">
      <h3 className="flex items-baseline gap-2 pb-1 font-semibold">
        <bdi className="wrap-anywhere">{text}</bdi>
        <span className="tabular text-fine text-ink-faint">
          {isComplete ? users.length : option?.count}
        </span>
      </h3>
      {isEmptyList(pages) && <p className="text-ink-soft">{t("poll.voters.none")}</p>}
      <ul>
        {users.map((user) => (
          <UserItem key={user.userId} user={user} />
        ))}
      </ul>
      {!isComplete && <LoadMore pages={pages} />}
    </section>
  );
}
