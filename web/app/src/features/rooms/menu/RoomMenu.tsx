import { useRoomName } from "@kodama/chat";
import { type Command, isAvailable, useCommandContext } from "@kodama/chat/commands";
import { useRoomModel } from "@kodama/chat/model";
import type { Room, RoomNotificationSettings } from "@kodama/client";
import { MenuItem, MenuPopup, MenuSeparator, Submenu } from "@kodama/ui";
import { deviceTimeZone, presetTime, useDates, useLanguage, useT } from "@kodama/ui/i18n";
import { TimeDialog } from "@kodama/ui/requests";
import { BellOff, FolderInput, Plus } from "lucide-react";
import { useMemo } from "react";
import { CommandItem } from "../../../commands/CommandItem";
import { duration } from "../../../i18n/duration";
import { changeRoomSettings } from "../../notifications/roomSettings";
import {
  COPY_LINK,
  FAVORITE,
  LEAVE,
  MARK_READ,
  MUTED,
  SHOW_DETAILS,
  STOP_TRANSLATING,
  TRANSLATE,
  UNFAVORITE,
  UNMUTE,
} from "../roomCommands";
import { SectionNameDialog } from "../SectionNameDialog";
import { changeLayout, type LayoutChange, moveRoom } from "../sidebarChanges";
import { useSidebarLayout } from "../sidebarLayout";

const MAX_SECTIONS = 50;
const MUTE_SECONDS = [3_600, 8 * 3_600, 7 * 86_400];

/** The actions for one room, at its sidebar row or its title. */
export default function RoomMenu({
  room,
  anchor,
  onClose,
}: {
  readonly room: Room;
  readonly anchor: HTMLElement;
  readonly onClose: () => void;
}) {
  const context = useCommandContext(room);
  const { t, chat, showDialog } = context;
  const name = useRoomName(room);
  const control = useMemo(() => ({ current: anchor }), [anchor]);
  const { roomId } = room;
  useRoomModel(roomId); // The translation commands depend on it.
  const refocus = () => requestAnimationFrame(() => refocusRow(roomId));
  const run = (action: () => Promise<unknown>) => void chat.attempt(action).then(refocus);
  const muteUntil = () =>
    showDialog((close) => (
      <TimeDialog
        title={t("mute.until")}
        action={t("mute.title")}
        onSubmit={(at) => changeRoomSettings(chat, roomId, { mutedUntil: at.toISOString() })}
        onClose={close}
      />
    ));
  const createSection = () =>
    showDialog((close) => (
      <SectionNameDialog change={(section) => moveRoom(roomId, section)} onClose={close} />
    ));
  return (
    <MenuPopup
      control={control}
      aria-label={t("section.actions", { name })}
      focusesFirst
      onClose={onClose}
    >
      <CommandItem command={MARK_READ} room={room} />
      {isAvailable(UNMUTE, context) ? (
        <UnmuteItem room={room} />
      ) : (
        <MuteSubmenu
          onChange={(change) => run(() => changeRoomSettings(chat, roomId, change))}
          onCustom={muteUntil}
        />
      )}
      <CommandItem command={FAVORITE} room={room} onDone={refocus} />
      <CommandItem command={UNFAVORITE} room={room} onDone={refocus} />
      <SectionSubmenu
        roomId={roomId}
        onChange={(change) => run(() => changeLayout(chat, change))}
        onNewSection={createSection}
      />
      <MenuSeparator />
      <CommandItem command={TRANSLATE} room={room} />
      <CommandItem command={STOP_TRANSLATING} room={room} />
      <CommandItem command={COPY_LINK} room={room} />
      <CommandItem command={SHOW_DETAILS} room={room} />
      {isAvailable(LEAVE, context) && <MenuSeparator />}
      <CommandItem command={LEAVE} room={room} />
    </MenuPopup>
  );
}

/** A row that moves to another section is a new element, so it loses the focus. */
function refocusRow(roomId: string): void {
  if (document.activeElement === document.body) {
    const items = [...document.querySelectorAll<HTMLElement>("[data-part=list] [data-choice]")];
    (items.find(({ dataset }) => dataset["room"] === roomId) ?? items[0])?.focus({
      preventScroll: true,
    });
  }
}

/** Names the end of a temporary mute. */
function UnmuteItem({ room }: { readonly room: Room }) {
  const dates = useDates();
  const { level, mutedUntil } = room.notificationSettings ?? {};
  const until = level !== "none" && mutedUntil && new Date(mutedUntil);
  const time = until && `${dates.day(until, new Date())} ${dates.time(until)}`;
  const command: Command = time
    ? { ...UNMUTE, title: (t) => t("mute.endEarly", { time }) }
    : UNMUTE;
  return <CommandItem command={command} room={room} />;
}

function MuteSubmenu({
  onChange,
  onCustom,
}: {
  readonly onChange: (change: RoomNotificationSettings) => void;
  readonly onCustom: () => void;
}) {
  const t = useT();
  const language = useLanguage((state) => state.language);
  const muteUntil = (at: Date) => onChange({ mutedUntil: at.toISOString() });
  return (
    <Submenu icon={<BellOff size={16} />} label={t("mute.title")}>
      {MUTE_SECONDS.map((seconds) => (
        <MenuItem key={seconds} onSelect={() => muteUntil(new Date(Date.now() + seconds * 1_000))}>
          {duration(seconds, language)}
        </MenuItem>
      ))}
      <MenuItem onSelect={() => muteUntil(presetTime("tomorrow", new Date(), deviceTimeZone()))}>
        {t("mute.tomorrow")}
      </MenuItem>
      <MenuItem onSelect={() => onChange(MUTED)}>{t("mute.forever")}</MenuItem>
      <MenuItem onSelect={onCustom}>{t("time.custom")}</MenuItem>
    </Submenu>
  );
}

function SectionSubmenu({
  roomId,
  onChange,
  onNewSection,
}: {
  readonly roomId: string;
  readonly onChange: (change: LayoutChange) => void;
  readonly onNewSection: () => void;
}) {
  const t = useT();
  const { favorites, sections } = useSidebarLayout();
  const isFavorite = favorites.includes(roomId);
  const current = isFavorite ? undefined : sections.find(({ roomIds }) => roomIds.includes(roomId));
  return (
    <Submenu icon={<FolderInput size={16} />} label={t("section.move")}>
      {sections
        .filter((section) => section !== current)
        .map(({ name }) => (
          <MenuItem key={name} onSelect={() => onChange(moveRoom(roomId, name))}>
            <bdi translate="no" className="wrap-anywhere">
              {name}
            </bdi>
          </MenuItem>
        ))}
      {current && (
        <MenuItem onSelect={() => onChange(moveRoom(roomId, ""))}>
          {t("section.remove", { name: current.name })}
        </MenuItem>
      )}
      {sections.length < MAX_SECTIONS && (
        <MenuItem icon={<Plus size={16} />} onSelect={onNewSection}>
          {t("section.new")}
        </MenuItem>
      )}
    </Submenu>
  );
}
