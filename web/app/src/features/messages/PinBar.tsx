import { useChatState, useName } from "@kodama/chat";
import { usePreview } from "@kodama/chat/content";
import { routeOf } from "@kodama/chat/messages";
import { isInRoom, type Message, type Room } from "@kodama/client";
import { useNavigation } from "@kodama/ui/browser";
import { useT } from "@kodama/ui/i18n";
import { textDirection } from "@kodama/ui/text";
import { Pin } from "lucide-react";
import { useState } from "react";

/**
 * Shows a room's pinned messages, except notes, one at a time. A click jumps to the current pin and advances to
 * the next older one.
 */
export default function PinBar({
  room,
  onGo,
}: {
  readonly room: Room;
  readonly onGo: (seq: number) => void;
}) {
  const pins =
    useChatState((state) => state.pins.get(room.roomId))?.filter(({ note }) => !note) ?? [];
  const { navigate } = useNavigation();
  const [step, setStep] = useState(0);
  const at = pins.length === 0 ? 0 : step % pins.length;
  const pin = pins[at];
  return pin === undefined ? null : (
    <PinLine
      pin={pin}
      position={`${at + 1}/${pins.length}`}
      onPress={() => {
        if (isInRoom(pin)) {
          onGo(pin.seq);
        } else {
          navigate(routeOf(pin));
        }
        setStep(at + 1);
      }}
    />
  );
}

function PinLine({
  pin,
  position,
  onPress,
}: {
  readonly pin: Message;
  readonly position: string;
  readonly onPress: () => void;
}) {
  const t = useT();
  const name = useName(pin.userId);
  const text = usePreview(pin);
  return (
    <button
      type="button"
      onClick={onPress}
      title={t("pins.go")}
      className="flex min-h-9 w-full shrink-0 items-center gap-2 border-b border-line px-4 text-start text-fine text-ink-soft hover:bg-wash max-md:min-h-11 md:px-5 print:hidden"
    >
      <Pin size={15} aria-hidden="true" className="shrink-0" />
      <span className="sr-only">{t("pins.title")}</span>
      <bdi translate="no" className="shrink-0 font-semibold">
        {name}
      </bdi>
      <bdi className="min-w-0 flex-1 truncate" dir={textDirection(pin.content, text)}>
        {text}
      </bdi>
      <span translate="no" className="tabular shrink-0 text-xs text-ink-faint">
        {position}
      </span>
    </button>
  );
}
