import {
  type Command,
  type CommandContext,
  isAvailable,
  runCommand,
  useCommandContext,
} from "@kodama/chat/commands";
import type { Room } from "@kodama/client";
import { LIST_ITEM, SHORTCUTS } from "@kodama/ui";
import { loadLanguage, translator, useCurrentLanguage } from "@kodama/ui/i18n";
import { useLoad } from "@kodama/ui/requests";
import { KeyCombo } from "../../commands/KeyCombo";
import { matchCommands } from "../../commands/matchCommands";
import { ResultGroup, ROW_CLASSES } from "./RoomResults";

/** Loads the registry, and returns the available commands that match in the user's language or in English. */
export function useCommandMatches(query: string | null, room: Room | undefined) {
  const context = useCommandContext(room);
  const { load, t } = context;
  const language = useCurrentLanguage();
  const registry = useLoad(
    async () => {
      const commands = await load();
      if (language !== "en") {
        await loadLanguage("en").catch(() => undefined); // Offline, the user's language suffices.
      }
      return commands;
    },
    [load, language],
    { refresh: false },
  );
  const available = (registry.value ?? []).filter((command) => isAvailable(command, context));
  const languages = language === "en" ? [t] : [t, translator("en")];
  return {
    context,
    registry,
    matches: query === null ? [] : matchCommands(available, query, languages),
  };
}

export function CommandResults({
  commands,
  context,
  onClose,
}: {
  readonly commands: readonly Command[];
  readonly context: CommandContext;
  readonly onClose: () => void;
}) {
  const { t } = context;
  return (
    <ResultGroup title={t("commands.title")} items={commands}>
      {(command) => {
        const { Icon, slash } = command;
        const [title, location] = [command.title(t), command.location?.(t)];
        const press = SHORTCUTS.find(({ name }) => name === command.shortcut)?.keys[0];
        return (
          <li key={`${title} ${location}`}>
            <button
              {...LIST_ITEM}
              type="button"
              onClick={() => {
                onClose();
                void runCommand(command, context);
              }}
              className={ROW_CLASSES}
            >
              <span aria-hidden="true" className="flex w-7 shrink-0 justify-center md:w-5">
                <Icon size={17} strokeWidth={1.75} className="text-ink-faint" />
              </span>
              <span className="min-w-0 flex-1 items-baseline gap-2 md:flex">
                <span className="block truncate">{title}</span>
                {location && (
                  <span className="block shrink-100 truncate text-xs text-ink-faint">
                    {location}
                  </span>
                )}
              </span>
              <span aria-hidden="true" className="shrink-0 text-xs text-ink-faint max-md:hidden">
                {press ? (
                  <KeyCombo press={press} />
                ) : (
                  slash && <bdi dir="ltr" translate="no">{`/${slash.names[0]}`}</bdi>
                )}
              </span>
            </button>
          </li>
        );
      }}
    </ResultGroup>
  );
}
