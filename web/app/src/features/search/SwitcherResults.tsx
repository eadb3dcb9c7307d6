import { Zap } from "lucide-react";
import { useRoute } from "../../browser/router";
import { useChat } from "../../chat/context";
import { useT } from "../../i18n/i18n";
import { LIST_ITEM } from "../../ui/listNavigation";
import { runBotShortcut, shortcutKey } from "../integrations/bots/botShortcuts";
import { ShortcutLabel } from "../integrations/bots/ShortcutLabel";
import { useGlobalShortcuts } from "../integrations/bots/useGlobalShortcuts";
import { isTooLong, parseQuery } from "./queryParser";
import { ResultGroup, ROW_CLASSES, RoomResults, type RoomSlot } from "./RoomResults";

/** The switcher's matches by name. A query with a filter is only for the message search. */
export default function SwitcherResults({
  query,
  Room,
  onClose,
}: {
  readonly query: string;
  readonly Room: RoomSlot;
  readonly onClose: () => void;
}) {
  const isName =
    query !== "" && !isTooLong(query) && !parseQuery(query).some(({ filter }) => filter);
  return (
    isName && (
      <RoomResults query={query} Room={Room} how="push">
        <ShortcutResults query={query} onClose={onClose} />
      </RoomResults>
    )
  );
}

/** The global shortcuts of bots. A lone `/` lists all of them. */
function ShortcutResults({
  query,
  onClose,
}: {
  readonly query: string;
  readonly onClose: () => void;
}) {
  const t = useT();
  const chat = useChat();
  const route = useRoute();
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
              runBotShortcut(chat, shortcut, route.page === "room" ? { roomId: route.roomId } : {});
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
