import { nextRoom, nextUnread, useChat } from "@kodama/chat";
import { useCommandContext } from "@kodama/chat/commands";
import type { Room } from "@kodama/client";
import { cx, IconButton, Menu, onShortcuts, useListNavigation } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { ListFilter, PenLine } from "lucide-react";
import { type ReactNode, useLayoutEffect } from "react";
import { useStore } from "zustand";
import { BASE } from "../../../browser/base";
import { useTeamName } from "../../../browser/teamName";
import { CommandItem } from "../../../commands/CommandItem";
import { hasUnread } from "../../notifications/badge";
import { BROWSE_CHANNELS, NEW_CHANNEL, NEW_DIRECT } from "../createCommands";
import { useRowMenu } from "../menu/openMenu";
import { routeTo } from "../RoomItem";
import { filtersOf } from "../sidebarLayout";
import { RoomList } from "./RoomList";
import { usePrefetch } from "./usePrefetch";
import { useSections } from "./useSections";

/** The sidebar: search, the user's rooms, and a footer with their account. */
export function Sidebar({
  openRoomId,
  rail,
  searchSlot,
  linksSlot,
  promptSlot,
  emptySlot,
  headerSlot,
  footerSlot,
}: {
  readonly openRoomId: string | undefined;
  /** Whether the sidebar is collapsed to make space for a panel. */
  readonly rail: boolean;
  readonly searchSlot: (rail: boolean) => ReactNode;
  /** Links to pages other than rooms, shown above the list. */
  readonly linksSlot: (rail: boolean) => ReactNode;
  /** A one-time prompt, shown above the list. */
  readonly promptSlot?: ReactNode;
  /** Shown if the user has no rooms. */
  readonly emptySlot?: ReactNode;
  /** Shown at the end of the title row. */
  readonly headerSlot?: ReactNode;
  readonly footerSlot: (rail: boolean) => ReactNode;
}) {
  const t = useT();
  const team = useTeamName((state) => state.name);
  const { navigate } = useCommandContext();
  const filters = filtersOf(useChat());
  const unreadOnly = useStore(filters).includes("unread");
  const { sections, ref } = useSections(openRoomId, unreadOnly);
  const rowMenu = useRowMenu();
  const isOpen = (room: Room) => room.roomId === openRoomId;
  const expanded = sections.flatMap(({ rooms, collapsed }) =>
    collapsed ? rooms.filter(isOpen) : rooms,
  );
  const unread = sections.flatMap(({ rooms }) =>
    rooms.filter((room) => isOpen(room) || hasUnread(room)),
  );
  usePrefetch(nextUnread(unread, openRoomId, 1)?.roomId);
  const choices = useListNavigation<HTMLElement>();
  useLayoutEffect(() => {
    const go = (next: Room | undefined) => {
      if (next) {
        navigate(routeTo(next));
        requestAnimationFrame(() =>
          choices.current?.querySelector("[aria-current]")?.scrollIntoView({ block: "nearest" }),
        );
      }
      return next !== undefined;
    };
    return onShortcuts({
      previousRoom: () => go(nextRoom(expanded, openRoomId, -1)),
      nextRoom: () => go(nextRoom(expanded, openRoomId, 1)),
      previousUnread: () => go(nextUnread(unread, openRoomId, -1)),
      nextUnread: () => go(nextUnread(unread, openRoomId, 1)),
    });
  });

  return (
    <div ref={ref} className={cx("h-full shrink-0", rail ? "w-14" : "w-full md:w-60 wide:w-68")}>
      <nav
        {...rowMenu}
        ref={choices}
        data-part="list"
        aria-label={t("sidebar.label")}
        className="flex h-full w-full flex-col bg-paper px-2 pt-1.5 [--around:var(--paper)] md:bg-ground md:pt-2 md:[--around:var(--ground)]"
      >
        <div
          className={cx(
            "flex min-h-13 items-center gap-2 md:min-h-10",
            rail ? "justify-center" : "ps-1.5",
          )}
        >
          <img src={`${BASE}/icons/kodama.svg`} alt="" className="size-8 md:size-6.5" />
          {!rail && (
            <>
              <bdi
                translate="no"
                title={team}
                className="flex-1 truncate text-xl font-bold md:text-body"
              >
                {team}
              </bdi>
              <NewMenu />
              {headerSlot}
            </>
          )}
        </div>
        <div className="my-1 flex shrink-0 items-center gap-1">
          {searchSlot(rail)}
          {!rail && (
            <IconButton
              label={t("sidebar.unreadOnly")}
              aria-pressed={unreadOnly}
              onClick={() => filters.setState(unreadOnly ? [] : ["unread"], true)}
              className="aria-pressed:bg-accent aria-pressed:text-accent-ink max-md:size-11 forced-colors:aria-pressed:border"
            >
              <ListFilter size={18} strokeWidth={1.75} aria-hidden="true" />
            </IconButton>
          )}
        </div>
        <RoomList
          sections={sections}
          openRoomId={openRoomId}
          rail={rail}
          unreadOnly={unreadOnly}
          emptySlot={emptySlot}
          beforeSlot={
            <>
              {linksSlot(rail)}
              {!rail && promptSlot}
            </>
          }
        />
        {footerSlot(rail)}
      </nav>
    </div>
  );
}

/** The menu for starting a conversation. */
function NewMenu() {
  const t = useT();
  return (
    <Menu
      trigger={
        <IconButton label={t("sidebar.new")}>
          <PenLine size={18} strokeWidth={1.75} aria-hidden="true" />
        </IconButton>
      }
    >
      <CommandItem command={NEW_DIRECT} />
      <CommandItem command={NEW_CHANNEL} />
      <CommandItem command={BROWSE_CHANNELS} />
    </Menu>
  );
}
