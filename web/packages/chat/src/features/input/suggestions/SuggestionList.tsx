import type { Room } from "@kodama/client";
import { Avatar, cx } from "@kodama/ui";
import { type Translate, useT } from "@kodama/ui/i18n";
import { hasUsername } from "@kodama/ui/text";
import { type Ref, type RefObject, useImperativeHandle, useLayoutEffect, useRef } from "react";
import { usePlainText } from "../../../content/useSummary";
import { EmojiGlyph } from "../../emoji/EmojiGlyph";
import { shortcutKey } from "../../integrations/bots/botShortcuts";
import { ShortcutLabel } from "../../integrations/bots/ShortcutLabel";
import { jobOf } from "../../users/jobOf";
import { UserBadge } from "../../users/UserBadges";
import type { Field } from "../field";
import type { Mentioned } from "../names";
import type { CommandSuggestion, SuggestedCommands } from "./commands";
import type { Token } from "./token";
import { optionId, type Suggestion, type Suggestions, useSuggestions } from "./useSuggestions";

/** Finds and lists the suggestions for the token at the caret. */
export default function SuggestionList({
  suggestionsRef,
  id,
  room,
  field,
  token,
  commands,
  onMention,
  onActiveChange,
}: {
  readonly suggestionsRef: Ref<Suggestions>;
  readonly id: string;
  readonly room: Room | undefined;
  readonly field: RefObject<Field | null>;
  readonly token: Token;
  readonly commands: SuggestedCommands | undefined;
  /** Called before a chosen mention is inserted. */
  readonly onMention: (handle: string, who: Mentioned) => void;
  /** Receives the element ID of the highlighted option, or undefined if the list is closed. */
  readonly onActiveChange: (id: string | undefined) => void;
}) {
  const suggestions = useSuggestions(room, field, token, commands, onMention);
  const activeId = suggestions.items.length > 0 ? optionId(id, suggestions.active) : undefined;
  useImperativeHandle(suggestionsRef, () => suggestions);
  useLayoutEffect(() => {
    onActiveChange(activeId);
    return () => onActiveChange(undefined);
  }, [activeId, onActiveChange]);
  return (
    activeId && (
      <Options id={id} suggestions={suggestions} othersCount={(room?.membersCount ?? 1) - 1} />
    )
  );
}

/** The autocomplete list above the input. Focus stays in the input, which handles the keys. */
function Options({
  id,
  suggestions: { items, active, choose },
  othersCount,
}: {
  readonly id: string;
  readonly suggestions: Suggestions;
  /** The number of users that `@all` notifies. */
  readonly othersCount: number;
}) {
  const t = useT();
  const list = useRef<HTMLUListElement>(null);
  useLayoutEffect(() => fitIntoView(list.current));
  useLayoutEffect(() => {
    const [box, option] = [list.current, list.current?.children[active]];
    // Unlike scrollIntoView, this leaves the message list around an editor in place.
    if (box && option instanceof HTMLElement) {
      box.scrollTop = option.offsetTop - box.clientHeight / 2;
    }
  }, [active]);
  return (
    <ul
      ref={list}
      id={id}
      // biome-ignore lint/a11y/noNoninteractiveElementToInteractiveRole: a list of choices
      role="listbox"
      aria-label={t(LABELS[items[0]?.kind ?? "person"])}
      className="rise quiet-scroll absolute bottom-full inset-s-0 z-20 mb-2 max-h-[min(22rem,50dvh)] w-max min-w-[min(22rem,100%)] max-w-full overflow-y-auto rounded-xl bg-raise p-1.5 shadow-lift"
    >
      {items.map((item, index) => (
        // biome-ignore lint/a11y/useKeyWithClickEvents: the field has the keys
        // biome-ignore lint/a11y/useFocusableInteractive: the field keeps the focus
        <li
          key={keyOf(item)}
          id={optionId(id, index)}
          // biome-ignore lint/a11y/noNoninteractiveElementToInteractiveRole: one of the choices
          role="option"
          aria-selected={index === active}
          onPointerDown={(event) => event.preventDefault()}
          onClick={() => choose(index)}
          className={cx(
            "flex min-h-11 cursor-pointer items-center gap-3 rounded-lg px-2 text-sm hover:bg-wash md:min-h-9",
            index === active && "bg-press hover:bg-press",
          )}
        >
          <Option item={item} othersCount={othersCount} t={t} />
          {index === active && (
            <kbd className="ms-auto hidden font-sans text-xs text-ink-faint md:block">Enter</kbd>
          )}
        </li>
      ))}
    </ul>
  );
}

/**
 * The message list, panels and dialogs clip the suggestions, so they open on the side with more space. A message's
 * row is raised above the following rows until the returned function is called.
 */
function fitIntoView(list: HTMLElement | null): (() => void) | undefined {
  const log = list
    ?.closest(
      "[role=log], :is([role=dialog], [data-part=panel]) .overflow-y-auto:not([role=listbox])",
    )
    ?.getBoundingClientRect();
  const input = log && list?.parentElement?.getBoundingClientRect();
  if (!list || !log || !input) {
    return undefined;
  }
  const above = input.top - log.top;
  const below = log.bottom - input.bottom;
  list.style.top = below > above ? "calc(100% + 0.5rem)" : "";
  list.style.bottom = below > above ? "auto" : "";
  list.style.maxHeight = `clamp(3.5rem, ${Math.max(above, below)}px - 1rem, 22rem)`;
  const row = list.closest<HTMLElement>("[data-index]");
  row?.style.setProperty("z-index", "1");
  return () => row?.style.removeProperty("z-index");
}

const LABELS = {
  emoji: "composer.emoji",
  person: "composer.people",
  group: "composer.people",
  command: "commands.title",
  shortcut: "commands.title",
  channel: "composer.channels",
} as const;

function keyOf(item: Suggestion): string {
  switch (item.kind) {
    case "emoji":
      return item.emoji.glyph;
    case "channel":
      return item.channel.roomId;
    case "command":
      return item.command.name;
    case "shortcut":
      return shortcutKey(item.shortcut);
    case "group":
      return `@${item.handle}`;
    case "person":
      return item.who === "all" ? "all" : item.who.userId;
  }
}

function Option({
  item,
  othersCount,
  t,
}: {
  readonly item: Suggestion;
  readonly othersCount: number;
  readonly t: Translate;
}) {
  if (item.kind === "emoji") {
    return (
      <>
        <span className="w-7 text-center text-xl">
          <EmojiGlyph glyph={item.emoji.glyph} />
        </span>
        <span translate="no" className="truncate">
          {item.emoji.label}
        </span>
      </>
    );
  }
  if (item.kind === "command") {
    return <CommandOption command={item.command} />;
  }
  if (item.kind === "shortcut") {
    return (
      <span className="min-w-0 py-1">
        <ShortcutLabel shortcut={item.shortcut} />
        <span className="block truncate text-fine text-ink-faint">{item.shortcut.description}</span>
      </span>
    );
  }
  if (item.kind === "channel") {
    return <bdi translate="no" className="truncate font-semibold">{`#${item.channel.name}`}</bdi>;
  }
  if (item.kind === "group") {
    return (
      <>
        <GroupIcon />
        <bdi translate="no" className="max-w-1/2 shrink-0 truncate font-semibold">
          {item.handle}
        </bdi>
        <bdi className="truncate text-ink-faint">{item.name ?? t("composer.here")}</bdi>
      </>
    );
  }
  if (item.who === "all") {
    return (
      <>
        <GroupIcon />
        <span className="font-semibold">{t("composer.all")}</span>
        <span className="truncate text-ink-faint">
          {t("composer.all.hint", { count: othersCount })}
        </span>
      </>
    );
  }
  const { userId, displayName, username } = item.who;
  return (
    <>
      <Avatar id={userId} name={displayName} size="small" />
      <bdi translate="no" className="truncate font-semibold">
        {displayName}
      </bdi>
      <UserBadge user={item.who} />
      {hasUsername(item.who) && (
        <span translate="no" className="max-w-1/2 shrink-0 truncate text-ink-faint">
          {username}
        </span>
      )}
      <bdi translate="no" className="min-w-0 flex-1 truncate text-fine text-ink-faint">
        {jobOf(item.who)}
      </bdi>
    </>
  );
}

function GroupIcon() {
  return (
    <span
      aria-hidden="true"
      className="flex size-7 shrink-0 items-center justify-center rounded-full bg-press font-semibold"
    >
      @
    </span>
  );
}

/** A slash command suggestion. */
function CommandOption({
  command: { name, hint, description },
}: {
  readonly command: CommandSuggestion;
}) {
  const text = usePlainText(description);
  return (
    <span className="min-w-0 py-1">
      <span translate="no" className="flex gap-1.5">
        <span className="font-semibold">{`/${name}`}</span>
        {hint !== undefined && <span className="truncate text-ink-faint">{hint}</span>}
      </span>
      {description !== undefined && (
        <span className="block truncate text-fine text-ink-faint">{text}</span>
      )}
    </span>
  );
}
