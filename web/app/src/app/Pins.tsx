import { useChatState } from "@kodama/chat";
import { lazyComponent } from "@kodama/ui";
import { type ComponentProps, Suspense } from "react";

const PinBar = lazyComponent(() => import("../features/messages/PinBar"), { lazyTexts: false });
const PinnedNotes = lazyComponent(() => import("../features/notes/PinnedNotes"));

/** A room's pinned notes and messages. They are requested after connecting, so their code loads lazily too. */
export function Pins(props: ComponentProps<typeof PinBar>) {
  const { room } = props;
  const hasNotes = useChatState(({ pins }) => pins.get(room.roomId)?.some(({ note }) => note));
  return (
    <>
      <Suspense>{hasNotes && <PinnedNotes room={room} />}</Suspense>
      <Suspense>
        <PinBar {...props} />
      </Suspense>
    </>
  );
}
