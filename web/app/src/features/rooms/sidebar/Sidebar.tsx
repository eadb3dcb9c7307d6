import type { Room } from "@kodama/client";
import { Compass, Hash, PenLine, UserRound, UsersRound } from "lucide-react";
import { type ReactNode, Suspense, useEffect, useState } from "react";
import { BASE } from "../../../browser/base";
import { navigate } from "../../../browser/router";
import { useTeamName } from "../../../browser/teamName";
import { useIsGuest, usePermission } from "../../../chat/context";
import { nextRoom, nextUnread } from "../../../chat/store/rooms";
import { useT } from "../../../i18n/i18n";
import { IconButton } from "../../../ui/Button";
import { cx } from "../../../ui/classes";
import { lazyComponent } from "../../../ui/lazy";
import { useListNavigation } from "../../../ui/listNavigation";
import { Menu, MenuItem, MenuSeparator } from "../../../ui/Menu";
import { onShortcuts } from "../../../ui/shortcuts";
import { hasUnread } from "../../notifications/badge";
import type { CreateKind } from "../CreateRoomDialog";
import { routeTo } from "../RoomItem";
import { RoomList } from "./RoomList";
import { usePrefetch } from "./usePrefetch";
import { useSections } from "./useSections";

const BrowseChannelsDialog = lazyComponent(() => import("../BrowseChannelsDialog"));
const CreateRoomDialog = lazyComponent(() => import("../CreateRoomDialog"));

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
  const [dialog, setDialog] = useState<CreateKind | "browse" | null>(null);
  const sections = useSections(openRoomId);
  const isOpen = (room: Room) => room.roomId === openRoomId;
  const expanded = sections.flatMap(({ rooms, collapsed }) =>
    collapsed ? rooms.filter(isOpen) : rooms,
  );
  const unread = sections.flatMap(({ rooms }) =>
    rooms.filter((room) => isOpen(room) || hasUnread(room)),
  );
  usePrefetch(nextUnread(unread, openRoomId, 1)?.roomId);
  const choices = useListNavigation<HTMLElement>();
  useEffect(() => {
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
    <div className={cx("h-full shrink-0", rail ? "w-14" : "w-full md:w-60 wide:w-68")}>
      <nav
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
              <NewMenu onChoose={setDialog} />
              {headerSlot}
            </>
          )}
        </div>
        {searchSlot(rail)}
        <RoomList
          sections={sections}
          openRoomId={openRoomId}
          rail={rail}
          onCreate={setDialog}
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
      <Suspense>
        {dialog === "browse" && (
          <BrowseChannelsDialog
            onCreate={() => setDialog("channel")}
            onClose={() => setDialog(null)}
          />
        )}
        {dialog !== null && dialog !== "browse" && (
          <CreateRoomDialog kind={dialog} onClose={() => setDialog(null)} />
        )}
      </Suspense>
    </div>
  );
}

/** The menu for starting a conversation. */
function NewMenu({ onChoose }: { readonly onChoose: (dialog: CreateKind | "browse") => void }) {
  const t = useT();
  const isGuest = useIsGuest();
  const mayCreateChannels = usePermission("create_channels");
  return (
    <Menu
      trigger={
        <IconButton label={t("sidebar.new")}>
          <PenLine size={18} strokeWidth={1.75} aria-hidden="true" />
        </IconButton>
      }
    >
      <MenuItem icon={<UserRound size={17} />} onSelect={() => onChoose("direct")}>
        {t("sidebar.new.direct")}
      </MenuItem>
      {!isGuest && (
        <>
          {mayCreateChannels && (
            <MenuItem icon={<Hash size={17} />} onSelect={() => onChoose("channel")}>
              {t("sidebar.new.channel")}
            </MenuItem>
          )}
          <MenuItem icon={<UsersRound size={17} />} onSelect={() => onChoose("group")}>
            {t("sidebar.new.group")}
          </MenuItem>
          <MenuSeparator />
          <MenuItem icon={<Compass size={17} />} onSelect={() => onChoose("browse")}>
            {t("sidebar.browse")}
          </MenuItem>
        </>
      )}
    </Menu>
  );
}
