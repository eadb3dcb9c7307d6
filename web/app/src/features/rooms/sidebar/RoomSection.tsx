import { useChat } from "@kodama/chat";
import type { Room } from "@kodama/client";
import { cx, LIST_ITEM, lazyComponent } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { ChevronDown, Plus } from "lucide-react";
import { type ReactNode, Suspense, useRef, useState } from "react";
import { flushSync } from "react-dom";
import { hasUnread } from "../../notifications/badge";
import { ROW_CLASSES, RoomItem } from "../RoomItem";
import { collapsedOf } from "../sidebarLayout";
import type { Section } from "./sections";

const SectionControls = lazyComponent(() => import("./SectionControls"));

/** A collapsible section of the sidebar. It always shows the open room, and counts the unread rooms that it hides. */
export function RoomSection({
  section: { kind, name = "", collapsed, rooms, shown: preferred },
  openRoomId,
  rail,
  add,
  emptySlot,
}: {
  readonly section: Section;
  readonly openRoomId: string | undefined;
  readonly rail: boolean;
  /** The button that adds a room. */
  readonly add: { readonly label: string; readonly run: () => void } | undefined;
  readonly emptySlot: ReactNode;
}) {
  const t = useT();
  const chat = useChat();
  const list = useRef<HTMLUListElement>(null);
  const [showsAll, setShowsAll] = useState(false);
  const isCustom = kind === "custom";
  const title = isCustom ? name : t(`sidebar.${kind}`);
  const isShown = (room: Room) => preferred.has(room) || (showsAll && !collapsed);
  const shown = rooms.filter(isShown);
  const hidden = rooms.filter((room) => !isShown(room));
  if (rail ? shown.length === 0 : rooms.length === 0 && !emptySlot && !isCustom) {
    return null;
  }

  const toggleCollapsed = () => {
    setShowsAll(false);
    if (isCustom) {
      void chat.attempt(async () => {
        const { changeLayout, updateSection } = await import("../sidebarChanges");
        await changeLayout(chat, updateSection(name, { collapsed: !collapsed }));
      });
    } else {
      collapsedOf(chat).setState(
        (kinds) => (collapsed ? kinds.filter((other) => other !== kind) : [...kinds, kind]),
        true,
      );
    }
  };
  // The button moves with the end of the list, so the focus goes to the first added row, or else to the last row.
  const toggleAll = () => {
    flushSync(() => setShowsAll(!showsAll));
    [...(list.current?.querySelectorAll("a") ?? [])]
      .at(rooms.findIndex((room) => !isShown(room)))
      ?.focus();
  };

  return (
    <section
      aria-label={title}
      className={cx("group/section", rail && "mt-1.5 border-t border-line pt-1.5")}
    >
      {!rail && (
        <div className="mt-2 flex items-center pe-0.5 text-ink-faint">
          <h2 className="min-w-0 flex-1">
            <button
              {...LIST_ITEM}
              type="button"
              aria-expanded={!collapsed}
              disabled={kind === "arrived"}
              onClick={toggleCollapsed}
              className="flex min-h-9 w-full items-center gap-1 rounded-md pe-1.5 ps-2.5 text-fine font-semibold tracking-wide outline-offset-[-2px] hover:text-ink md:min-h-7 md:ps-2 md:text-xs"
            >
              <span translate={isCustom ? "no" : undefined} className="truncate">
                {title}
              </span>
              <ChevronDown
                size={14}
                aria-hidden="true"
                className={cx(
                  "shrink-0 in-disabled:hidden",
                  collapsed && "-rotate-90 rtl:rotate-90",
                )}
              />
              {collapsed && <UnreadRooms rooms={hidden} />}
            </button>
          </h2>
          <Suspense>{isCustom && <SectionControls name={name} />}</Suspense>
          {add && (
            <button
              type="button"
              aria-label={add.label}
              title={add.label}
              onClick={add.run}
              className="flex size-9 items-center justify-center rounded-md hover:bg-press hover:text-ink focus-visible:opacity-100 md:size-7 md:opacity-0 md:group-hover/section:opacity-100"
            >
              <Plus size={16} aria-hidden="true" />
            </button>
          )}
        </div>
      )}
      <ul ref={list}>
        {shown.map((room) => (
          <li
            key={room.roomId}
            className="[contain-intrinsic-size:auto_3.75rem] [content-visibility:auto] md:[contain-intrinsic-size:auto_2rem]"
          >
            <RoomItem room={room} open={room.roomId === openRoomId} rail={rail} />
          </li>
        ))}
      </ul>
      {!rail && !collapsed && rooms.length === 0 && emptySlot}
      {!rail && !collapsed && (showsAll || hidden.length > 0) && (
        <button
          {...LIST_ITEM}
          type="button"
          onClick={toggleAll}
          className={cx(ROW_CLASSES, "text-ink-faint hover:bg-wash")}
        >
          <span className="truncate ps-10 md:ps-7">
            {showsAll ? t("sidebar.showFewer") : t("sidebar.showMore", { count: hidden.length })}
          </span>
          <UnreadRooms rooms={hidden} />
        </button>
      )}
    </section>
  );
}

function UnreadRooms({ rooms }: { readonly rooms: readonly Room[] }) {
  const t = useT();
  const count = rooms.filter((room) => hasUnread(room)).length;
  return (
    count > 0 && (
      <span className="tabular ms-auto shrink-0 text-xs font-semibold text-ink">
        {t("sidebar.unreadRooms", { count })}
      </span>
    )
  );
}
