import { useChat, useRoomMessageEvents, useUsers } from "@kodama/chat";
import { usePreview } from "@kodama/chat/content";
import { routeOf } from "@kodama/chat/messages";
import { DueLabel, isFinished } from "@kodama/chat/tasks";
import { type Message, type MessageRequest, mergeNewer } from "@kodama/client";
import { Empty, Link, SegmentedControl } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { isEmptyList, LoadMore, usePages } from "@kodama/ui/requests";
import { useCallback, useMemo, useState } from "react";

const FILTERS = ["open", "finished"] as const;
type Filter = (typeof FILTERS)[number];

/** Lists the tasks and approvals of a room, newest first. */
export function RoomRequests({ roomId }: { readonly roomId: string }) {
  const t = useT();
  const [filter, setFilter] = useState<Filter>("open");
  return (
    <section aria-label={t("requests.title")} className="px-2 pt-3">
      <div className="px-2 pb-2">
        <SegmentedControl
          compact
          label={t("inbox.filter")}
          value={filter}
          options={FILTERS.map((value) => ({ value, label: t(`requests.${value}`) }))}
          onChange={setFilter}
        />
      </div>
      <Requests key={filter} roomId={roomId} status={filter} />
    </section>
  );
}

function Requests({ roomId, status }: { readonly roomId: string; readonly status: Filter }) {
  const t = useT();
  const { client } = useChat();
  const pages = usePages<Message>(
    useCallback(
      async (cursor, signal) => {
        const page = await client.api.listRoomRequests(roomId, { status, cursor }, { signal });
        return { items: page.messages, nextCursor: page.nextCursor };
      },
      [client, roomId, status],
    ),
  );
  useRoomMessageEvents(roomId, (message) => {
    const isIt = ({ messageId }: Message) => messageId === message.messageId;
    if (!message.request && !pages.items.some(isIt)) {
      return;
    }
    pages.change((before) => {
      const next = mergeNewer(before.find(isIt) ?? message, message);
      const belongs = next.request && isFinished(next.request) === (status === "finished");
      const others = before.filter((other) => !isIt(other));
      return belongs ? [...others, next].sort((a, b) => b.seq - a.seq) : others;
    });
  });
  // A later page can repeat a message that an event has added.
  const messages = [...new Map(pages.items.map((message) => [message.seq, message])).values()];
  return (
    <>
      {isEmptyList(pages) && <Empty title={t(`requests.${status}.none`)} />}
      <ul>
        {messages.map(
          (message) =>
            message.request && (
              <RequestItem key={message.seq} message={message} request={message.request} />
            ),
        )}
      </ul>
      <LoadMore pages={pages} />
    </>
  );
}

function RequestItem({
  message,
  request,
}: {
  readonly message: Message;
  readonly request: MessageRequest;
}) {
  const t = useT();
  const { kind, status, assignees } = request;
  const users = useUsers(useMemo(() => assignees.map(({ userId }) => userId), [assignees]));
  const details = [
    t(`request.kind.${kind}`),
    status !== "open" && t(`request.status.${status}`),
    users.map(({ displayName }) => displayName).join(", "),
  ];
  return (
    <li>
      <Link to={routeOf(message)} className="block rounded-lg px-3 py-2 hover:bg-hover">
        <bdi className="line-clamp-2 text-sm wrap-anywhere">{usePreview(message)}</bdi>
        <span className="flex items-baseline gap-2">
          <span className="flex-1 truncate text-xs text-ink-soft">
            {details.filter(Boolean).join(" · ")}
          </span>
          <DueLabel request={request} />
        </span>
      </Link>
    </li>
  );
}
