import { useChat, useChatState } from "@kodama/chat";
import { AccountBadge } from "@kodama/chat/users";
import type { User } from "@kodama/client";
import { Avatar, cx, hasKeyboard, LIST_ITEM, Spinner, useListNavigation } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { LoadStatus, useSearch } from "@kodama/ui/requests";
import { fold } from "@kodama/ui/text";
import { Check, X } from "lucide-react";
import { useCallback, useId, useRef, useState } from "react";
import { UserCaption } from "./UserCaption";

/** Searches users by name and selects several, or just one with `single`. */
export function UserPicker({
  chosen,
  onChange,
  single = false,
  includesSelf = false,
  hidesBots = single,
  hidesGuests = false,
  excluded,
}: {
  readonly chosen: readonly User[];
  readonly onChange: (users: readonly User[]) => void;
  readonly single?: boolean;
  readonly includesSelf?: boolean;
  /** For direct messages, which most bots do not support. */
  readonly hidesBots?: boolean;
  readonly hidesGuests?: boolean;
  /** Users who cannot be selected because they are already members. */
  readonly excluded?: ReadonlySet<string>;
}) {
  const t = useT();
  const chat = useChat();
  const id = useId();
  const selfId = useChatState((state) => state.self.userId);
  const [query, setQuery] = useState("");
  const find = useCallback(
    (text: string, signal: AbortSignal) =>
      chat.users.find(text.replace(/^@/, ""), { signal, limit: 30 }),
    [chat],
  );
  const found = useSearch<User>(query.trim(), find);
  const shown = found.items.filter(
    (user) =>
      (includesSelf || user.userId !== selfId) &&
      !user.deactivated &&
      !(hidesBots && user.bot) &&
      !(hidesGuests && user.guest),
  );
  const isChosen = (user: User) => chosen.some((other) => other.userId === user.userId);
  const labelOf = ({ userId, displayName, username }: User) =>
    [...chosen, ...shown].some(
      (user) => user.userId !== userId && fold(user.displayName) === fold(displayName),
    )
      ? `${displayName} (@${username})`
      : displayName;
  const choices = useListNavigation<HTMLDivElement>();
  const field = useRef<HTMLInputElement>(null);
  const toggle = (user: User) => {
    if (query !== "") {
      // Clear the query for the next search. The selected user may then leave the list, and cannot
      // keep focus.
      setQuery("");
      if (hasKeyboard()) {
        field.current?.focus();
      }
    }
    if (single) {
      onChange([user]);
    } else if (isChosen(user)) {
      onChange(chosen.filter((other) => other.userId !== user.userId));
    } else {
      onChange([...chosen, user]);
    }
  };

  return (
    <div ref={choices} className="[--around:var(--paper)]">
      <label htmlFor={id} className="mb-1.5 block text-sm font-semibold">
        {t("create.people")}
      </label>
      {!single && chosen.length > 0 && (
        <ul className="mb-2 flex flex-wrap gap-1.5">
          {chosen.map((user) => (
            <li
              key={user.userId}
              className="inline-flex max-w-full items-center gap-1 rounded-full bg-selected py-0.5 pe-1 ps-3 text-sm"
            >
              <span translate="no" className="truncate">
                {labelOf(user)}
              </span>
              <button
                type="button"
                aria-label={t("create.people.remove", { name: labelOf(user) })}
                onClick={() => toggle(user)}
                className="flex size-7 shrink-0 items-center justify-center rounded-full hover:bg-hover"
              >
                <X size={14} aria-hidden="true" />
              </button>
            </li>
          ))}
        </ul>
      )}
      <input
        ref={field}
        id={id}
        type="search"
        data-autofocus
        value={query}
        autoComplete="off"
        placeholder={t("create.people.search")}
        onChange={(event) => setQuery(event.target.value)}
        onKeyDown={(event) => {
          // Enter in the search field must not submit the surrounding form.
          if (event.key === "Enter") {
            event.preventDefault();
          }
        }}
        className="h-11 w-full rounded-lg border border-line-strong bg-surface px-3 text-base placeholder:text-ink-faint"
      />
      <div
        aria-busy={found.searching}
        className="quiet-scroll mt-2 h-56 overflow-y-auto rounded-lg border border-line p-1"
      >
        <LoadStatus of={found} quiet />
        {found.searching && shown.length === 0 ? (
          <div className="flex h-full items-center justify-center">
            <Spinner label={t("search.searching")} />
          </div>
        ) : shown.length === 0 && found.failure == null ? (
          <p className="flex h-full items-center justify-center text-sm text-ink-faint">
            {t("create.people.none")}
          </p>
        ) : (
          <ul>
            {shown.map((user) => {
              const member = excluded?.has(user.userId) ?? false;
              return (
                <li key={user.userId}>
                  <button
                    {...LIST_ITEM}
                    type="button"
                    aria-disabled={member}
                    aria-pressed={single ? undefined : isChosen(user)}
                    onClick={() => !member && toggle(user)}
                    className={cx(
                      "flex min-h-12 w-full items-center gap-3 rounded-lg px-2 text-start hover:bg-hover",
                      isChosen(user) && "bg-selected",
                      member && "cursor-default opacity-60 hover:bg-transparent",
                    )}
                  >
                    <Avatar id={user.userId} name={user.displayName} />
                    <span className="min-w-0 flex-1">
                      <span className="flex gap-1.5 text-sm font-medium">
                        <span translate="no" className="truncate">
                          {member ? labelOf(user) : user.displayName}
                        </span>
                        <AccountBadge userId={user.userId} />
                      </span>
                      {member ? (
                        <span className="block truncate text-xs text-ink-faint">
                          {t("invite.member")}
                        </span>
                      ) : (
                        <UserCaption user={user} className="text-xs" />
                      )}
                    </span>
                    {isChosen(user) && (
                      <Check size={17} aria-hidden="true" className="me-1 text-accent-text" />
                    )}
                  </button>
                </li>
              );
            })}
          </ul>
        )}
      </div>
    </div>
  );
}
