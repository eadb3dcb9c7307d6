import { isInRoom, type Message } from "@kodama/client";
import { Dialog, DialogBody, SegmentedControl } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { LoadMore, usePages } from "@kodama/ui/requests";
import { hasUsername } from "@kodama/ui/text";
import { useCallback, useState } from "react";
import { useChat } from "../../../chat/context";
import type { MessageDialogProps } from "./openDialog";
import { UserItem } from "./UserItem";

/** The tabs of each kind of list. The first one opens. */
const STATES = {
  readers: ["read", "unread"],
  confirmations: ["unconfirmed", "confirmed"],
} as const;

type Kind = keyof typeof STATES;
type State = (typeof STATES)[Kind][number];

/** Lists the members who have and have not read, or confirmed, a message. */
export default function ReadersDialog({
  message,
  kind,
  onClose,
}: MessageDialogProps & { readonly kind: Kind }) {
  const t = useT();
  const [state, setState] = useState<State>(STATES[kind][0]);
  const title = t(kind === "readers" ? "readers.title" : "confirmations.title");
  return (
    <Dialog
      open
      onClose={onClose}
      title={title}
      hint={kind === "readers" && !isInRoom(message) ? t("readers.thread") : undefined}
    >
      <div className="px-5 pb-1">
        <SegmentedControl
          compact
          label={title}
          value={state}
          options={STATES[kind].map((value) => ({ value, label: t(`readers.${value}`) }))}
          onChange={setState}
        />
      </div>
      <DialogBody isText>
        <Readers key={state} message={message} state={state} />
      </DialogBody>
    </Dialog>
  );
}

function Readers({
  message: { roomId, seq },
  state,
}: {
  readonly message: Message;
  readonly state: State;
}) {
  const t = useT();
  const chat = useChat();
  const [count, setCount] = useState<number>();
  const pages = usePages(
    useCallback(
      async (cursor, signal) => {
        const page = await chat.client.api.changes.readers(
          roomId,
          seq,
          { state, cursor },
          { signal },
        );
        chat.users.update(page.users);
        setCount(page.count);
        return { items: page.users, nextCursor: page.nextCursor };
      },
      [chat, roomId, seq, state],
    ),
  );
  return (
    // The fixed height keeps the tabs in place when the list changes.
    <div className="h-72">
      <p role="status" className="pb-1 text-fine text-ink-faint">
        {count === undefined ? "" : t("readers.count", { count })}
      </p>
      <ul aria-label={t(`readers.${state}`)}>
        {pages.items.map((user) => (
          <UserItem key={user.userId} user={user}>
            {hasUsername(user) && (
              <bdi
                translate="no"
                className="truncate text-fine text-ink-faint"
              >{`@${user.username}`}</bdi>
            )}
          </UserItem>
        ))}
      </ul>
      <LoadMore pages={pages} />
    </div>
  );
}
