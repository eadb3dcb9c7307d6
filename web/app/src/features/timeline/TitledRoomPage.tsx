import { useChatState } from "@kodama/chat";
import { RoomPage } from "@kodama/chat/timeline";
import type { Room } from "@kodama/client";
import { lazyComponent } from "@kodama/ui";
import { type ComponentProps, Suspense } from "react";
import { ConversationHeader } from "./ConversationHeader";

const OngoingCall = lazyComponent(() => import("../calls/OngoingCall"));

/** A room as a page of the web app: the conversation below its header and its call. */
export default function TitledRoomPage(props: ComponentProps<typeof RoomPage>) {
  return <RoomPage {...props} Title={Title} />;
}

function Title({ room }: { readonly room: Room }) {
  const hasCall = useChatState(({ calls }) => calls.has(room.roomId));
  return (
    <>
      <ConversationHeader room={room} />
      <Suspense>{hasCall && <OngoingCall room={room} />}</Suspense>
    </>
  );
}
