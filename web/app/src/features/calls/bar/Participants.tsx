import { useName } from "@kodama/chat";
import type { RemoteParticipant } from "@kodama/chat/calls";
import { Avatar, cx, userColor } from "@kodama/ui";
import { useWidth } from "@kodama/ui/browser";
import { useT } from "@kodama/ui/i18n";
import { AudioLines, Ellipsis, MicOff, WifiOff } from "lucide-react";
import { StreamVideo } from "./StreamVideo";

export interface Participant extends RemoteParticipant {
  readonly isSelf?: boolean;
}

/** The participants in one line, with a ring around those who are speaking. */
export function ParticipantAvatars({
  participants,
}: {
  readonly participants: readonly Participant[];
}) {
  const t = useT();
  return (
    <ul aria-label={t("call.participants")} className="flex flex-wrap gap-2.5 px-2">
      {participants.map((participant) => (
        <ParticipantAvatar key={participant.key} participant={participant} />
      ))}
    </ul>
  );
}

function ParticipantAvatar({ participant }: { readonly participant: Participant }) {
  const { userId, speaking } = participant;
  const name = useName(userId);
  return (
    <li
      title={name}
      data-speaking={speaking || undefined}
      className="relative flex rounded-full outline-offset-2 outline-moss data-speaking:outline-2"
    >
      <Avatar id={userId} name={name} size="bubble" />
      <span translate="no" className="sr-only">
        {name}
      </span>
      <span className="absolute -inset-e-1.5 -bottom-1 rounded-full bg-paper p-0.5 text-ink-soft empty:hidden">
        <StateIcon participant={participant} />
      </span>
    </li>
  );
}

/** The participants as video tiles. Next to a shared screen they form a narrow strip. */
export function ParticipantTiles({
  participants,
  isStrip,
}: {
  readonly participants: readonly Participant[];
  readonly isStrip: boolean;
}) {
  const t = useT();
  const isNarrow = useWidth() === "narrow";
  const count = participants.length;
  const gridRows = count > (isNarrow ? 2 : 4) ? 2 : 1;
  const stripRows = isNarrow ? 1 : 3;
  const rows = isStrip ? stripRows : gridRows;
  const columns = Math.ceil(count / rows);
  return (
    <ul
      aria-label={t("call.participants")}
      style={{
        grid: `repeat(${rows}, minmax(0, 1fr)) / repeat(${columns}, minmax(0, 1fr))`,
        aspectRatio: isNarrow ? undefined : `${columns * 3} / ${rows * 2}`,
      }}
      className={cx("grid min-w-0 gap-2", isStrip && isNarrow ? "h-20" : "h-full")}
    >
      {participants.map((participant) => (
        <Tile key={participant.key} participant={participant} isSmall={isStrip || rows > 1} />
      ))}
    </ul>
  );
}

function Tile({
  participant,
  isSmall,
}: {
  readonly participant: Participant;
  readonly isSmall: boolean;
}) {
  const { userId, camera, speaking, isSelf } = participant;
  const name = useName(userId);
  return (
    <li
      {...userColor(userId)}
      data-speaking={speaking || undefined}
      className="relative flex items-center justify-center overflow-hidden rounded-lg bg-tint outline-offset-1 outline-moss data-speaking:outline-2"
    >
      <Avatar id={userId} name={name} size={isSmall ? "medium" : "large"} />
      {camera && (
        <StreamVideo stream={camera} className={cx("object-cover", isSelf && "-scale-x-100")} />
      )}
      <p className="absolute bottom-1.5 inset-s-1.5 flex max-w-[calc(100%-0.75rem)] items-center gap-1.5 rounded-md bg-black/70 px-2 py-0.5 text-xs font-medium text-white">
        <bdi translate="no" className="truncate">
          {name}
        </bdi>
        <StateIcon participant={participant} />
      </p>
    </li>
  );
}

function StateIcon({ participant }: { readonly participant: Participant }) {
  const t = useT();
  const { connection, muted, speaking } = participant;
  const icon = { size: 13, role: "img", className: "shrink-0" };
  if (connection !== "connected") {
    const Icon = connection === "connecting" ? Ellipsis : WifiOff;
    return <Icon {...icon} aria-label={t(`call.status.${connection}`)} />;
  }
  if (muted) {
    return <MicOff {...icon} aria-label={t("call.muted")} />;
  }
  return speaking && <AudioLines {...icon} aria-label={t("call.speaking")} />;
}
