import { useChat } from "@kodama/chat";
import type { Room } from "@kodama/client";
import { useT } from "@kodama/ui/i18n";
import { useRef, useState } from "react";
import { DurationSelect } from "../../ui/DurationSelect";

const INTERVALS_S = [5, 10, 30, 60, 300, 900, 3_600, 21_600];

/** Sets the minimum time between two messages of a member. */
export function SlowModeSetting({ room: { roomId, slowModeS = 0 } }: { readonly room: Room }) {
  const t = useT();
  const chat = useChat();
  const [pending, setPending] = useState<number>();
  // Arrow keys change the value faster than the server responds, so the requests are chained.
  const requests = useRef(Promise.resolve());
  const change = (seconds: number) => {
    setPending(seconds);
    requests.current = requests.current.then(async () => {
      await chat.attempt(() => chat.rooms.update(roomId, { slowModeS: seconds }));
      setPending((latest) => (latest === seconds ? undefined : latest));
    });
  };
  return (
    <div className="px-5 pt-3">
      <DurationSelect
        label={t("slowMode.title")}
        hint={t("slowMode.hint")}
        zeroLabel={t("slowMode.off")}
        presets={INTERVALS_S}
        value={pending ?? slowModeS}
        onChange={change}
      />
    </div>
  );
}
