import { useChatState, useIsGuest, useIsManaged } from "@kodama/chat";
import { runCommand, useCommandContext } from "@kodama/chat/commands";
import { Button, cx, Empty, lazyComponent } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { Compass, Plus } from "lucide-react";
import { type ReactNode, Suspense } from "react";
import { BROWSE_CHANNELS, NEW_DIRECT } from "../createCommands";
import { ROW_CLASSES } from "../RoomItem";
import { RoomSection } from "./RoomSection";
import type { Section } from "./sections";

const MoreRooms = lazyComponent(() => import("@kodama/chat/rooms/MoreRooms"));

/** The sidebar's room list, in sections. */
export function RoomList({
  sections,
  openRoomId,
  rail,
  unreadOnly,
  beforeSlot,
  emptySlot,
}: {
  readonly sections: readonly Section[];
  readonly openRoomId: string | undefined;
  readonly rail: boolean;
  /** Whether the sections are filtered. Empty ones are then hidden. */
  readonly unreadOnly: boolean;
  readonly beforeSlot: ReactNode;
  /** Replaces all sections if the user has no rooms. */
  readonly emptySlot: ReactNode;
}) {
  const t = useT();
  const isGuest = useIsGuest();
  const isManaged = useIsManaged();
  const context = useCommandContext();
  const { chat } = context;
  const status = useChatState((state) => state.roomsStatus);
  const hasMore = useChatState((state) => state.roomsCursor !== undefined);
  const listed = unreadOnly ? sections.filter(({ rooms }) => rooms.length > 0) : sections;
  const none = listed.every(({ rooms, name }) => rooms.length === 0 && name === undefined);
  const renderSection = (section: Section) => {
    const { kind, name } = section;
    const creates =
      kind === "directs" && !isManaged
        ? "direct"
        : kind === "channels" && !isGuest
          ? "browse"
          : undefined;
    const create = () =>
      void runCommand(creates === "direct" ? NEW_DIRECT : BROWSE_CHANNELS, context);
    const Icon = creates === "direct" ? Plus : Compass;
    return (
      <RoomSection
        key={`${kind} ${name}`}
        section={section}
        openRoomId={openRoomId}
        rail={rail}
        add={
          creates && {
            label: t(creates === "direct" ? "sidebar.directs.add" : "sidebar.channels.add"),
            run: create,
          }
        }
        emptySlot={
          creates && (
            <EmptyList onPress={create}>
              <Icon strokeWidth={1.75} aria-hidden="true" />
              <span>{t(creates === "direct" ? "sidebar.directs.add" : "sidebar.browse")}</span>
            </EmptyList>
          )
        }
      />
    );
  };
  return (
    <div className="quiet-scroll relative select-none [-webkit-touch-callout:none] -mx-2 min-h-0 flex-1 overflow-y-auto overscroll-contain px-2 pb-2">
      {beforeSlot}
      {none && status === "loading" ? (
        <Skeleton />
      ) : none && status === "failed" ? (
        <Empty title={t("error.unreachable")}>
          <Button onClick={() => void chat.rooms.load()}>{t("app.retry")}</Button>
        </Empty>
      ) : none && unreadOnly ? (
        !rail && <p className="px-2.5 pt-4 text-ink-faint md:px-2">{t("inbox.all.none")}</p>
      ) : none && emptySlot ? (
        emptySlot
      ) : (
        listed.map(renderSection)
      )}
      <Suspense>{hasMore && <MoreRooms />}</Suspense>
    </div>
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
        <li key={width} className="flex h-15 items-center gap-3 px-2 md:h-8">
          <span className="size-5 rounded-full bg-wash" />
          <span className={cx("block h-3 rounded bg-wash", width)} />
        </li>
      ))}
    </ul>
  );
}
