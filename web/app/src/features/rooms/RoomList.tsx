import type { Room, SidebarSection } from "@kodama/client";
import { Compass, Plus } from "lucide-react";
import { type ReactNode, Suspense } from "react";
import { useChat, useChatState, useIsGuest } from "../../chat/context";
import { useT } from "../../i18n/i18n";
import { Button } from "../../ui/Button";
import { cx } from "../../ui/classes";
import { lazyComponent } from "../../ui/lazy";
import { Empty } from "../../ui/Notice";
import type { CreateKind } from "./CreateRoomDialog";
import { ROW_CLASSES, RoomItem } from "./RoomItem";
import type { ArrangedSections } from "./roomOrder";

const SectionControls = lazyComponent(() => import("./SectionControls"));
const MoreRooms = lazyComponent(() => import("./MoreRooms"));

/** The sidebar's room list, in sections. */
export function RoomList({
  rooms,
  openRoomId,
  rail,
  beforeSlot,
  emptySlot,
  onCreate,
}: {
  readonly rooms: ArrangedSections;
  readonly openRoomId: string | undefined;
  readonly rail: boolean;
  readonly beforeSlot: ReactNode;
  /** Replaces all sections if the user has no rooms. */
  readonly emptySlot: ReactNode;
  readonly onCreate: (kind: CreateKind | "browse") => void;
}) {
  const t = useT();
  const isGuest = useIsGuest();
  const chat = useChat();
  const status = useChatState((state) => state.roomsStatus);
  const hasMore = useChatState((state) => state.roomsCursor !== undefined);
  const shown = { openRoomId, rail };
  const none = Object.values(rooms).every((list) => list.length === 0);
  return (
    <div className="quiet-scroll -mx-2 min-h-0 flex-1 overflow-y-auto overscroll-contain px-2 pb-2">
      {beforeSlot}
      {none && status === "loading" ? (
        <Skeleton />
      ) : none && status === "failed" ? (
        <Empty title={t("error.unreachable")}>
          <Button onClick={() => void chat.rooms.load()}>{t("app.retry")}</Button>
        </Empty>
      ) : none && emptySlot ? (
        emptySlot
      ) : (
        <>
          {rooms.unread.length > 0 && (
            <Section {...shown} title={t("sidebar.unreads")} rooms={rooms.unread} />
          )}
          <Section {...shown} title={t("sidebar.favorites")} rooms={rooms.favorites} />
          {rooms.custom.map((section) => (
            <Section
              {...shown}
              key={section.name}
              title={section.name}
              rooms={section.rooms}
              custom={section}
            />
          ))}
          <Section
            {...shown}
            title={t("sidebar.channels")}
            rooms={rooms.channels}
            add={t("sidebar.channels.add")}
            onAdd={isGuest ? undefined : () => onCreate("browse")}
          >
            {!isGuest && rooms.channels.length === 0 && rooms.unread.length === 0 && (
              <EmptyList onPress={() => onCreate("browse")}>
                <Compass strokeWidth={1.75} aria-hidden="true" />
                <span>{t("sidebar.browse")}</span>
              </EmptyList>
            )}
          </Section>
          <Section
            {...shown}
            title={t("sidebar.directs")}
            rooms={rooms.directs}
            add={t("sidebar.directs.add")}
            onAdd={() => onCreate("direct")}
          >
            {rooms.directs.length === 0 && rooms.unread.length === 0 && (
              <EmptyList onPress={() => onCreate("direct")}>
                <Plus strokeWidth={1.75} aria-hidden="true" />
                <span>{t("sidebar.directs.add")}</span>
              </EmptyList>
            )}
          </Section>
        </>
      )}
      <Suspense>{hasMore && <MoreRooms />}</Suspense>
    </div>
  );
}

function Section({
  title,
  rooms,
  openRoomId,
  rail,
  add,
  custom,
  onAdd,
  children,
}: {
  readonly title: string;
  readonly rooms: readonly Room[];
  readonly openRoomId: string | undefined;
  readonly rail: boolean;
  /** Set if the user created the section. */
  readonly custom?: SidebarSection;
  /** The label of the section's add button. */
  readonly add?: string;
  readonly onAdd?: (() => void) | undefined;
  readonly children?: ReactNode;
}) {
  if (rooms.length === 0 && !children && (!custom || rail)) {
    return null;
  }
  return (
    <section
      aria-label={title}
      className={cx("group/section", rail && "mt-1.5 border-t border-line pt-1.5")}
    >
      <div
        className={cx(
          "mt-2 flex min-h-7 items-center pr-0.5 pl-2.5 text-ink-faint md:pl-2",
          rail && "sr-only",
        )}
      >
        <h2
          translate={custom && "no"}
          className="flex-1 truncate text-fine font-semibold tracking-wide md:text-xs"
        >
          {title}
        </h2>
        <Suspense>{custom && !rail && <SectionControls section={custom} />}</Suspense>
        {onAdd && !rail && (
          <button
            type="button"
            aria-label={add}
            title={add}
            onClick={onAdd}
            className="flex size-9 items-center justify-center rounded-md hover:bg-press hover:text-ink focus-visible:opacity-100 md:size-7 md:opacity-0 md:group-hover/section:opacity-100"
          >
            <Plus size={16} aria-hidden="true" />
          </button>
        )}
      </div>
      <ul>
        {rooms.map((room) => (
          <li
            key={room.roomId}
            className="[contain-intrinsic-size:auto_3rem] [content-visibility:auto] md:[contain-intrinsic-size:auto_2rem]"
          >
            <RoomItem room={room} open={room.roomId === openRoomId} rail={rail} />
          </li>
        ))}
      </ul>
      {!rail && children}
    </section>
  );
}

/** A suggested action for an empty section. */
function EmptyList({
  onPress,
  children,
}: {
  readonly onPress: () => void;
  readonly children: ReactNode;
}) {
  return (
    <button
      type="button"
      onClick={onPress}
      className={cx(
        ROW_CLASSES,
        "text-ink-soft hover:bg-wash [&>svg]:mx-0.5 [&>svg]:size-6 md:[&>svg]:size-4",
      )}
    >
      {children}
    </button>
  );
}

function Skeleton() {
  return (
    <ul aria-hidden="true" className="animate-pulse pt-8">
      {["w-1/2", "w-2/3", "w-2/5", "w-3/5"].map((width) => (
        <li key={width} className="flex h-12 items-center gap-3 px-2 md:h-8">
          <span className="size-5 rounded-full bg-wash" />
          <span className={cx("block h-3 rounded bg-wash", width)} />
        </li>
      ))}
    </ul>
  );
}
