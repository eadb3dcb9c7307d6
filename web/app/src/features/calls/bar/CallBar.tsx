import { useChatState } from "@kodama/chat";
import { useNameList } from "@kodama/chat/calls";
import { Link } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { useLayoutEffect, useRef, useState } from "react";
import { useStore } from "zustand";
import { CallAlert } from "../CallAlert";
import { restoreFocus } from "../focus";
import type { MediaCall } from "../media/mediaCall";
import { RoomTitle } from "../RoomTitle";
import { CallControls } from "./CallControls";
import { CallStatus } from "./CallStatus";
import { type Participant, ParticipantAvatars, ParticipantTiles } from "./Participants";
import { SharedScreen } from "./SharedScreen";

/** The user's call, above every page. It is one line until a participant sends video. */
export function CallBar({
  call,
  connectedAt,
}: {
  readonly call: MediaCall;
  readonly connectedAt: number | undefined;
}) {
  const t = useT();
  const { roomId } = call;
  const room = useChatState(({ rooms }) => rooms.get(roomId));
  const selfId = useChatState(({ self }) => self.userId);
  const { self, peers, problem, meetingUrl } = useStore(call.state);
  const [isCollapsed, setCollapsed] = useState(false);
  // The button that started the call is now disabled or gone.
  const header = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => header.current?.focus(), []);

  const participants: Participant[] = [
    ...peers,
    { ...self, key: "self", userId: selfId, connection: "connected", isSelf: true },
  ];
  const hasCamera = participants.some(({ camera }) => camera);
  const hasScreen = peers.some(({ screen }) => screen);
  const hasVideo = hasCamera || hasScreen;
  const failed = peers.filter(({ connection }) => connection === "failed");
  return (
    <section
      ref={restoreFocus}
      aria-label={t("call.title")}
      data-part="call"
      data-prevents-reload
      className="fade flex shrink-0 flex-col gap-2 border-line bg-paper p-2 max-md:border-b md:mx-2 md:mt-2 md:rounded-2xl md:ring md:ring-line print:hidden"
    >
      <div
        ref={header}
        tabIndex={-1}
        className="flex flex-wrap items-center gap-x-5 gap-y-2 outline-none"
      >
        <div className="min-w-28 flex-1 ps-2">
          {room && (
            <Link
              to={{ page: "room", roomId }}
              className="block w-fit max-w-full truncate rounded-md font-bold hover:underline"
            >
              <RoomTitle room={room} />
            </Link>
          )}
          <CallStatus call={call} connectedAt={connectedAt} />
        </div>
        {!meetingUrl && (isCollapsed || !hasCamera) && (
          <ParticipantAvatars participants={participants} />
        )}
        <CallControls
          call={call}
          isCollapsed={isCollapsed}
          onCollapse={hasVideo ? setCollapsed : undefined}
        />
      </div>
      {problem && (
        <CallAlert
          text={t(
            problem.source === "screen"
              ? "call.screen.failed"
              : `call.${problem.source}.${problem.reason}`,
          )}
          action={t("app.close")}
          onAction={() => call.dismissProblem()}
        />
      )}
      {failed.length > 0 && (
        <ConnectionAlert
          userIds={failed.map(({ userId }) => userId)}
          onRetry={() => call.retry()}
        />
      )}
      {hasVideo && !isCollapsed && (
        <div className="flex h-[36dvh] justify-center gap-2 max-md:flex-col md:h-[42dvh]">
          {peers.map(
            ({ key, userId, screen }) =>
              screen && <SharedScreen key={key} userId={userId} stream={screen} />,
          )}
          {hasCamera && <ParticipantTiles participants={participants} isStrip={hasScreen} />}
        </div>
      )}
    </section>
  );
}

function ConnectionAlert({
  userIds,
  onRetry,
}: {
  readonly userIds: readonly string[];
  readonly onRetry: () => void;
}) {
  const t = useT();
  const names = useNameList(userIds);
  return (
    <CallAlert text={t("call.unreachable", { names })} action={t("app.retry")} onAction={onRetry} />
  );
}
