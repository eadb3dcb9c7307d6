import { useChat } from "@kodama/chat";
import {
  runBotShortcut,
  ShortcutLabel,
  shortcutKey,
  useGlobalShortcuts,
} from "@kodama/chat/integrations";
import type { Room } from "@kodama/client";
import { LIST_ITEM } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { LoadStatus } from "@kodama/ui/requests";
import { Zap } from "lucide-react";
import { MATCH } from "../../commands/matchCommands";
import { CommandResults, useCommandMatches } from "./CommandResults";
import { isTooLong, parseQuery } from "./queryParser";
import { ResultGroup, ROW_CLASSES, RoomResults, type RoomSlot } from "./RoomResults";

interface Props {
  readonly query: string;
  /** The open room. */
  readonly room: Room | undefined;
  readonly onClose: () => void;
}

/**
 * The palette's commands and matches by name. Enter opens the first, so a command precedes users and
 * rooms only if the query is its whole name. A query with a filter is only for the message search.
 */
export default function PaletteResults({ Room, ...props }: Props & { readonly Room: RoomSlot }) {
  const { query, room, onClose } = props;
  const isName = !isTooLong(query) && !parseQuery(query).some(({ filter }) => filter);
  const { context, registry, matches } = useCommandMatches(isName ? query : null, room);
  const best = matches[0]?.rank ?? MATCH.typo;
  const commandsSlot = (
    <CommandResults
      commands={matches.map(({ command }) => command)}
      context={context}
      onClose={onClose}
    />
  );
  if (query === "" || !isName) {
    return commandsSlot;
  }
  return (
    <div aria-busy={registry.loading}>
      <RoomResults
        query={query}
        Room={Room}
        exactSlot={best === MATCH.exact && commandsSlot}
        toleratesTypo={best === MATCH.typo && !registry.loading}
      >
        {best !== MATCH.exact && commandsSlot}
        <ShortcutResults {...props} />
      </RoomResults>
      {registry.failure != null && <LoadStatus quiet of={registry} />}
    </div>
  );
}

/** The global shortcuts of bots. A lone `/` lists all of them. */
function ShortcutResults({ query, room, onClose }: Props) {
  const t = useT();
  const chat = useChat();
  const shortcuts = useGlobalShortcuts(query.replace(/^[/／]/, ""));
  return (
    <ResultGroup title={t("bots.shortcutResults")} items={shortcuts}>
      {(shortcut) => (
        <li key={shortcutKey(shortcut)}>
          <button
            {...LIST_ITEM}
            type="button"
            onClick={() => {
              onClose();
              runBotShortcut(chat, shortcut, room ? { roomId: room.roomId } : {});
            }}
            className={ROW_CLASSES}
          >
            <span aria-hidden="true" className="flex w-7 shrink-0 justify-center md:w-5">
              <Zap size={17} strokeWidth={1.75} className="text-ink-faint" />
            </span>
            <ShortcutLabel shortcut={shortcut} />
          </button>
        </li>
      )}
    </ResultGroup>
  );
}
