import { byName, useChat } from "@kodama/chat";
import { Empty, useListNavigation } from "@kodama/ui";
import { useLanguage, useT } from "@kodama/ui/i18n";
import { isEmptyList, LoadStatus, usePages } from "@kodama/ui/requests";
import { SearchX } from "lucide-react";
import { type ReactNode, useCallback, useState } from "react";
import { useDebounced } from "../../requests/useDebounced";
import { Page } from "../../ui/Page";
import { UserGrid } from "./UserGrid";

const PAGE_SIZE = 100;

/** The user directory. Selecting a user opens their profile card. */
export default function UserDirectoryPage({ actionsSlot }: { readonly actionsSlot?: ReactNode }) {
  const t = useT();
  const chat = useChat();
  const language = useLanguage((state) => state.language);
  const [text, setText] = useState("");
  const typed = text.trim().replace(/^@/, "");
  const query = useDebounced(typed);
  const pages = usePages(
    useCallback(
      async (cursor: string | undefined, signal: AbortSignal) => {
        const range = { query: query || undefined, cursor, limit: PAGE_SIZE };
        const { users, nextCursor } = await chat.client.api.directory(range, { signal });
        chat.users.update(users);
        // Only a complete list can follow the alphabet of the user's language.
        const isComplete = cursor === undefined && nextCursor === undefined;
        return { items: isComplete ? byName(users, language) : users, nextCursor };
      },
      [chat, query, language],
    ),
  );
  const choices = useListNavigation<HTMLDivElement>();
  return (
    <Page title={t("footer.people")} actionsSlot={actionsSlot} wide>
      <div ref={choices}>
        <div className="sticky top-0 z-1 bg-paper pt-1 pb-3">
          <input
            type="search"
            value={text}
            maxLength={64}
            autoComplete="off"
            aria-label={t("people.search")}
            placeholder={t("people.search.hint")}
            onChange={({ target }) => {
              setText(target.value);
              target.closest("[data-scroller]")?.scrollTo({ top: 0 });
            }}
            className="h-11 w-full rounded-xl border border-edge bg-raise px-3.5 text-base placeholder:text-ink-faint"
          />
        </div>
        <div aria-busy={pages.loading || typed !== query}>
          <UserGrid users={pages.items} onNearEnd={pages.loadMore} />
          {isEmptyList(pages) && (
            <Empty
              icon={<SearchX size={22} aria-hidden="true" />}
              title={t("search.none", { query })}
            />
          )}
          <LoadStatus of={pages} quiet={pages.items.length > 0} />
        </div>
      </div>
    </Page>
  );
}
