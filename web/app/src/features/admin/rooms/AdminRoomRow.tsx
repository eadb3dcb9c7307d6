import { useChat } from "@kodama/chat";
import type { AdminRoom, AdminRoomChange } from "@kodama/client";
import { ErrorNotice, IconButton, Menu, MenuItem, MenuSeparator } from "@kodama/ui";
import { isolateName, Sentence, useDates, useFormatSize, useT, useToday } from "@kodama/ui/i18n";
import { ConfirmDialog, useAction } from "@kodama/ui/requests";
import { Archive, ArchiveRestore, Crown, Ellipsis, Hash, Lock, Scale, Trash2 } from "lucide-react";
import { useState } from "react";
import { LegalHoldDialog } from "../../compliance/LegalHoldDialog";
import { Badge } from "../Badge";
import { ChangeOwnerDialog } from "./ChangeOwnerDialog";
import { DeleteRoomDialog } from "./DeleteRoomDialog";

/** A channel or group with its administrative actions. */
export function AdminRoomRow({
  room,
  isHeld,
  onHeld,
  onChanged,
  onDeleted,
}: {
  readonly room: AdminRoom;
  readonly isHeld: boolean;
  readonly onHeld: () => void;
  readonly onChanged: (room: AdminRoom) => void;
  readonly onDeleted: () => void;
}) {
  const t = useT();
  const { rooms } = useChat().client.api.admin;
  const [dialog, setDialog] = useState<"owner" | "archive" | "hold" | "delete">();
  const restoring = useAction();
  const name = room.name ?? t("room.unnamed");
  const change = async (requested: AdminRoomChange) =>
    onChanged(await rooms.change(room.roomId, requested));
  const close = () => setDialog(undefined);
  return (
    <>
      <div className="flex min-h-15 items-center gap-3 py-2">
        <RoomDetails room={room} name={name} isHeld={isHeld} />
        <Menu
          trigger={
            <IconButton label={t("members.actions", { name })}>
              <Ellipsis size={18} aria-hidden="true" />
            </IconButton>
          }
        >
          {!room.managed && (
            <MenuItem
              icon={<Crown size={16} aria-hidden="true" />}
              onSelect={() => setDialog("owner")}
            >
              {t("adminRooms.owner")}
            </MenuItem>
          )}
          {room.archivedAt === undefined ? (
            <MenuItem
              icon={<Archive size={16} aria-hidden="true" />}
              onSelect={() => setDialog("archive")}
            >
              {t("admin.archive")}
            </MenuItem>
          ) : (
            <MenuItem
              icon={<ArchiveRestore size={16} aria-hidden="true" />}
              onSelect={() => void restoring.run(() => change({ archived: false }), "restore")}
            >
              {t("admin.restore")}
            </MenuItem>
          )}
          <MenuItem
            icon={<Scale size={16} aria-hidden="true" />}
            onSelect={() => setDialog("hold")}
          >
            {t("hold.make")}
          </MenuItem>
          <MenuSeparator />
          <MenuItem
            danger
            icon={<Trash2 size={16} aria-hidden="true" />}
            onSelect={() => setDialog("delete")}
          >
            {t("admin.delete")}
          </MenuItem>
        </Menu>
      </div>
      {restoring.error !== null && <ErrorNotice>{restoring.error}</ErrorNotice>}
      {dialog === "owner" && (
        <ChangeOwnerDialog
          roomId={room.roomId}
          name={name}
          onClose={close}
          onChoose={(ownerId) => change({ ownerId })}
        />
      )}
      {dialog === "hold" && (
        <LegalHoldDialog
          of={{ roomId: room.roomId }}
          name={name}
          onPlaced={onHeld}
          onClose={close}
        />
      )}
      {dialog === "archive" && (
        <ConfirmDialog
          title={t("admin.archive.title", { name })}
          hint={t("admin.archive.hint")}
          action={t("admin.archive")}
          onClose={close}
          onConfirm={() => change({ archived: true })}
        />
      )}
      {dialog === "delete" && (
        <DeleteRoomDialog
          name={name}
          onClose={close}
          onDelete={async () => {
            await rooms.delete(room.roomId);
            onDeleted();
          }}
        />
      )}
    </>
  );
}

function RoomDetails({
  room,
  name,
  isHeld,
}: {
  readonly room: AdminRoom;
  readonly name: string;
  readonly isHeld: boolean;
}) {
  const t = useT();
  const dates = useDates();
  const today = useToday();
  const size = useFormatSize();
  const { owner, lastMessageAt, archivedAt, filesCount, filesBytes } = room;
  const Icon = archivedAt ? Archive : room.roomType === "channel" ? Hash : Lock;
  const lost = !room.managed && (owner === undefined || owner.deactivated === true);
  return (
    <>
      <Icon size={18} aria-hidden="true" className="shrink-0 text-ink-faint" />
      <div className="min-w-0 flex-1">
        <p className="flex flex-wrap items-center gap-x-2 font-semibold">
          <bdi translate="no" className="min-w-0 truncate">
            {name}
          </bdi>
          {archivedAt !== undefined && <Badge text={t("adminRooms.archived")} />}
          {isHeld && <Badge text={t("hold.active")} />}
          {lost && <Badge text={t("adminRooms.state.ownerless")} />}
        </p>
        <p className="flex flex-wrap gap-x-3 text-fine text-ink-faint">
          <span>{t(`room.${room.roomType}`)}</span>
          <span>{t("room.members", { count: room.membersCount })}</span>
          {owner !== undefined && (
            <span className="min-w-0 truncate">
              <Sentence
                text={t(lost ? "adminRooms.ownedBy.gone" : "adminRooms.ownedBy", {
                  name: isolateName(owner.displayName),
                })}
              />
            </span>
          )}
          {owner?.guest && <Badge text={t("guest")} />}
          <span>
            {lastMessageAt === undefined
              ? t("adminRooms.silent")
              : t("adminRooms.last", { when: dates.brief(new Date(lastMessageAt), today) })}
          </span>
          {filesCount > 0 && (
            <span>{t("adminRooms.files", { count: filesCount, size: size(filesBytes) })}</span>
          )}
        </p>
      </div>
    </>
  );
}
