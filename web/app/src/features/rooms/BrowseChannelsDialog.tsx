import { useChat, usePermission } from "@kodama/chat";
import { InlineText } from "@kodama/chat/content";
import type { Channel } from "@kodama/client";
import {
  Button,
  Dialog,
  DialogBody,
  Empty,
  ErrorNotice,
  LIST_ITEM,
  Link,
  Spinner,
  useListNavigation,
} from "@kodama/ui";
import { useLanguage, useT } from "@kodama/ui/i18n";
import { LoadStatus, useAction, useSearch } from "@kodama/ui/requests";
import { nameComparator } from "@kodama/ui/text";
import { Hash, Plus } from "lucide-react";
import { useCallback, useState } from "react";
import { navigate } from "../../browser/router";

/** Browses the server's channels, to open joined ones and to preview or join others. */
export default function BrowseChannelsDialog({
  onCreate,
  onClose,
}: {
  /** Called when the user wants to create a channel instead. */
  readonly onCreate: () => void;
  readonly onClose: () => void;
}) {
  const t = useT();
  const mayCreateChannels = usePermission("create_channels");
  const chat = useChat();
  const [query, setQuery] = useState("");
  const { api } = chat.client;
  const find = useCallback(
    (text: string, signal: AbortSignal) => api.channels(text.replace(/^#/, ""), { signal }),
    [api],
  );
  const found = useSearch<Channel>(query.trim(), find);
  const compare = nameComparator(useLanguage((state) => state.language));
  // Search results are ordered by relevance and the full list by name.
  const channels =
    found.query === "" ? found.items.toSorted((a, b) => compare(a.name, b.name)) : found.items;
  const opening = useAction();
  const choices = useListNavigation<HTMLDivElement>();
  const open = async (channel: Channel) => {
    const done = await opening.run(async () => {
      if (!channel.joined) {
        await chat.rooms.join(channel.roomId);
      }
      navigate({ page: "room", roomId: channel.roomId });
    });
    if (done) {
      onClose();
    }
  };
  return (
    <Dialog open onClose={onClose} title={t("browse.title")}>
      <DialogBody ref={choices}>
        <input
          type="search"
          data-autofocus
          value={query}
          autoComplete="off"
          aria-label={t("browse.search")}
          placeholder={t("browse.search")}
          onChange={(event) => setQuery(event.target.value)}
          className="h-11 w-full rounded-lg border border-line-strong bg-surface px-3 text-base placeholder:text-ink-faint"
        />
        {opening.error !== null && <ErrorNotice>{opening.error}</ErrorNotice>}
        <LoadStatus of={found} quiet />
        <div aria-busy={found.searching} className="mt-2 min-h-72 pb-4">
          {found.searching && found.items.length === 0 ? (
            <div className="flex h-72 items-center justify-center">
              <Spinner label={t("search.searching")} />
            </div>
          ) : found.items.length === 0 ? (
            found.failure == null && (
              <Empty icon={<Hash size={22} aria-hidden="true" />} title={t("browse.none")}>
                {mayCreateChannels && (
                  <Button onClick={onCreate}>{t("sidebar.new.channel")}</Button>
                )}
              </Empty>
            )
          ) : (
            <>
              {mayCreateChannels && (
                <Button kind="quiet" onClick={onCreate} className="-ms-3.25">
                  <Plus size={18} aria-hidden="true" />
                  <span>{t("sidebar.new.channel")}</span>
                </Button>
              )}
              <ul className="divide-y divide-line">
                {channels.map((channel) => (
                  <li key={channel.roomId} className="flex min-h-14 items-center gap-3 py-2">
                    <Hash size={18} aria-hidden="true" className="shrink-0 text-ink-faint" />
                    <span className="min-w-0 flex-1">
                      <Link
                        to={{ page: "room", roomId: channel.roomId }}
                        onClick={() => queueMicrotask(onClose)}
                        translate="no"
                        className="block min-h-6 truncate font-medium underline decoration-current/40 underline-offset-2"
                      >
                        {channel.name}
                      </Link>
                      {channel.topic && (
                        <span
                          dir="auto"
                          className="line-clamp-2 text-fine wrap-anywhere text-ink-soft"
                        >
                          <InlineText text={channel.topic} />
                        </span>
                      )}
                      <span className="block text-xs text-ink-faint">
                        {t("room.members", { count: channel.membersCount })}
                      </span>
                    </span>
                    <Button
                      {...LIST_ITEM}
                      kind={channel.joined ? "plain" : "primary"}
                      busy={opening.busy}
                      aria-label={`${t(channel.joined ? "browse.open" : "browse.join")}: ${channel.name}`}
                      onClick={() => void open(channel)}
                      size="small"
                    >
                      {t(channel.joined ? "browse.open" : "browse.join")}
                    </Button>
                  </li>
                ))}
              </ul>
            </>
          )}
        </div>
      </DialogBody>
    </Dialog>
  );
}
