import type { User } from "@kodama/client";
import { SearchX } from "lucide-react";
import { type ReactNode, useCallback, useMemo, useState } from "react";
import { navigate } from "../../browser/router";
import { useChat, useChatState } from "../../chat/context";
import { byName } from "../../chat/store/members";
import { useOnline } from "../../chat/store/names";
import { usePlainText } from "../../content/useSummary";
import { useLanguage, useT } from "../../i18n/i18n";
import { isolateName, Sentence } from "../../i18n/Sentence";
import { LoadStatus } from "../../requests/LoadStatus";
import { useAction } from "../../requests/useAction";
import { useSearch } from "../../requests/useSearch";
import { Avatar } from "../../ui/Avatar";
import { LIST_ITEM, useListNavigation } from "../../ui/listNavigation";
import { Empty, ErrorNotice } from "../../ui/Notice";
import { Page } from "../../ui/Page";
import { Spinner } from "../../ui/Spinner";
import { AccountBadge } from "./UserBadges";

const MAX_RESULTS = 100;

/** The user directory. Selecting a user opens a direct room. */
export default function UserDirectoryPage({ actionsSlot }: { readonly actionsSlot?: ReactNode }) {
  const t = useT();
  const chat = useChat();
  const [query, setQuery] = useState("");
  const find = useCallback(
    (text: string, signal: AbortSignal) =>
      chat.users.find(text.replace(/^@/, ""), { signal, limit: MAX_RESULTS }),
    [chat],
  );
  const found = useSearch<User>(query.trim(), find);
  const opening = useAction();
  const choices = useListNavigation<HTMLDivElement>();
  const language = useLanguage((state) => state.language);
  // Search results are ordered by relevance and the full list by name. Bots come last.
  const users = useMemo(() => {
    const all = found.query === "" ? byName(found.items, language) : found.items;
    return all.toSorted((a, b) => Number(a.bot ?? false) - Number(b.bot ?? false));
  }, [found.query, found.items, language]);
  const open = (user: User) =>
    void opening.run(async () => {
      const { roomId } = await chat.rooms.direct(user);
      navigate({ page: "room", roomId });
    });
  return (
    <Page title={t("footer.people")} actionsSlot={actionsSlot}>
      <div ref={choices}>
        <input
          type="search"
          value={query}
          autoComplete="off"
          aria-label={t("people.search")}
          placeholder={t("people.search")}
          onChange={(event) => setQuery(event.target.value)}
          className="h-11 w-full rounded-xl border border-edge bg-raise px-3.5 text-base placeholder:text-ink-faint"
        />
        {opening.error !== null && <ErrorNotice>{opening.error}</ErrorNotice>}
        <LoadStatus of={found} quiet />
        <div aria-busy={found.searching} className="mt-3">
          {found.items.length > 0 ? (
            <ul className="grid grid-cols-[repeat(auto-fill,minmax(min(100%,15.5rem),1fr))] gap-1">
              {users.map((user) => (
                <li key={user.userId}>
                  <UserItem user={user} onChoose={() => open(user)} />
                </li>
              ))}
            </ul>
          ) : found.searching ? (
            <div className="flex justify-center p-10">
              <Spinner label={t("search.searching")} />
            </div>
          ) : (
            found.failure == null && (
              <Empty
                icon={<SearchX size={22} aria-hidden="true" />}
                title={t("search.none", { query })}
              />
            )
          )}
        </div>
      </div>
    </Page>
  );
}

function UserItem({ user, onChoose }: { readonly user: User; readonly onChoose: () => void }) {
  const t = useT();
  const isSelf = useChatState((state) => state.self.userId === user.userId);
  const online = useOnline(user.userId);
  const status = useChatState((state) => state.users.get(user.userId)?.status ?? user.status);
  const statusText = usePlainText([status?.emoji, status?.text].filter(Boolean).join(" "));
  return (
    <button
      {...LIST_ITEM}
      type="button"
      disabled={isSelf}
      onClick={onChoose}
      className="flex min-h-15 w-full items-center gap-3 rounded-lg px-2.5 text-start enabled:hover:bg-wash disabled:cursor-default"
    >
      <Avatar id={user.userId} name={user.displayName} online={online} />
      <span className="min-w-0 flex-1">
        <span className="flex items-baseline gap-1.5 font-semibold">
          <span className="truncate">
            <Sentence
              text={
                isSelf
                  ? t("members.you", { name: isolateName(user.displayName) })
                  : isolateName(user.displayName)
              }
            />
          </span>
          <AccountBadge userId={user.userId} />
        </span>
        <span translate="no" className="block truncate text-fine text-ink-faint">
          {statusText ? `@${user.username} · ${statusText}` : `@${user.username}`}
        </span>
      </span>
    </button>
  );
}
