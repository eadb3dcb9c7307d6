import type { User } from "@kodama/client";
import { Avatar, Field, isComposing } from "@kodama/ui";
import { useCurrentLanguage, useT } from "@kodama/ui/i18n";
import { LoadStatus, useLoad } from "@kodama/ui/requests";
import { matchRank } from "@kodama/ui/text";
import { type KeyboardEvent, useState } from "react";
import { useChat, useChatState } from "../../chat/context";
import { byName, NO_MEMBERS } from "../../chat/store/members";
import { useName } from "../../chat/store/names";

/** The others are found by name. */
const MAX_LISTED = 50;

export function canBeAssigned({ bot, deactivated }: User): boolean {
  return !bot && !deactivated;
}

/** A searchable checkbox list of a room's members. */
export function AssigneePicker({
  roomId,
  label,
  chosen,
  onChange,
}: {
  readonly roomId: string;
  readonly label: string;
  readonly chosen: readonly string[];
  readonly onChange: (userIds: readonly string[]) => void;
}) {
  const t = useT();
  const [typed, setTyped] = useState("");
  /** The chosen users come first, but a click must not move its row. */
  const [first, setFirst] = useState(chosen);
  const query = typed.trim();
  const { found, search } = useMembers(roomId, query);
  const listed = query ? found : [...new Set([...first, ...found, ...chosen])];
  const toggle = (userId: string) =>
    onChange(chosen.includes(userId) ? chosen.filter((id) => id !== userId) : [...chosen, userId]);
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key === "Enter" && query && !isComposing(event.nativeEvent)) {
      event.preventDefault(); // It would submit the form without the user who was searched for.
      const next = [...new Set([...chosen, ...found.slice(0, 1)])];
      onChange(next);
      setFirst(next);
      setTyped(found.length > 0 ? "" : typed);
    }
  };
  return (
    <div>
      <Field
        type="search"
        autoComplete="off"
        data-autofocus
        label={`${label} (${chosen.length})`}
        placeholder={t("request.search")}
        value={typed}
        onChange={({ target }) => {
          setTyped(target.value);
          setFirst(chosen);
        }}
        onKeyDown={onKeyDown}
      />
      <fieldset aria-label={label} className="quiet-scroll mt-1 h-36 min-w-0 overflow-y-auto">
        {listed.map((userId) => (
          <Candidate
            key={userId}
            userId={userId}
            isChosen={chosen.includes(userId)}
            onToggle={() => toggle(userId)}
          />
        ))}
        <LoadStatus of={search} />
        <p role="status" className="px-2 text-sm text-ink-faint not-empty:py-2">
          {listed.length === 0 && !search.loading ? t("request.search.none") : ""}
        </p>
      </fieldset>
    </div>
  );
}

/** Searches the loaded members. In a large room it asks the server, which lists members before other users. */
function useMembers(roomId: string, query: string) {
  const { client, users } = useChat();
  const language = useCurrentLanguage();
  const { byId, complete } = useChatState(({ members }) => members.get(roomId)) ?? NO_MEMBERS;
  const search = useLoad(
    async (signal) => {
      const found = await client.api.findUsers(query, { roomId, signal });
      users.update(found);
      return found;
    },
    [client, users, roomId, query],
    { enabled: !complete && query !== "", delayMs: 180 },
  );
  const matches = ({ displayName, username, reading = "" }: User) =>
    !query || [displayName, username, reading].some((name) => matchRank(name, query) !== undefined);
  const members = search.value ?? byName([...byId.values()].filter(matches), language);
  const found = members.filter(canBeAssigned).slice(0, MAX_LISTED);
  return { found: found.map(({ userId }) => userId), search };
}

function Candidate({
  userId,
  isChosen,
  onToggle,
}: {
  readonly userId: string;
  readonly isChosen: boolean;
  readonly onToggle: () => void;
}) {
  const name = useName(userId);
  return (
    <label className="flex min-h-11 items-center gap-2.5 rounded-lg px-2 text-sm hover:bg-wash md:min-h-8">
      <input
        type="checkbox"
        checked={isChosen}
        onChange={onToggle}
        className="size-4 shrink-0 accent-(--ink)"
      />
      <Avatar id={userId} name={name} size="tiny" />
      <bdi translate="no" className="truncate">
        {name}
      </bdi>
    </label>
  );
}
