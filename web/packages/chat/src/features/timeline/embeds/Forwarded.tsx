import type { Message } from "@kodama/client";
import { Link } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { Forward } from "lucide-react";
import { useState } from "react";
import { useChatState, useIsBlocked } from "../../../chat/context";
import { BlockText } from "../../../content/BlockText";
import { forwardedText } from "../../../content/parts";
import Attachments from "../../attachments/Attachments";
import type { TranslationResult } from "../../translations/translations";
import { CollapsedMessage } from "../CollapsedMessage";
import { Attribution } from "./Attribution";

/** The copy of a forwarded message. Only a copy from a channel names its author and room. */
export default function Forwarded({
  id,
  forwarded,
  inRoomId,
  translation,
}: {
  /** The element ID of the text. */
  readonly id: string;
  readonly forwarded: NonNullable<Message["forwarded"]>;
  /** The room of the forward, which has its own copies of the files. */
  readonly inRoomId?: string | undefined;
  readonly translation?: TranslationResult | undefined;
}) {
  const t = useT();
  const { files, userId, roomId, seq, timestamp } = forwarded;
  const [isRevealed, setRevealed] = useState(false);
  const isCollapsed = useIsBlocked(userId) && !isRevealed;
  // A guest cannot open other channels.
  const canOpen = useChatState(({ self, rooms }) => !self.guest || rooms.has(roomId ?? ""));
  const text = forwardedText({ forwarded });
  const sourceSlot = <Attribution userId={userId} roomId={roomId} timestamp={timestamp} />;
  return (
    <blockquote className="my-1 w-fit max-w-full rounded-lg border border-line bg-raise px-3 py-2">
      <p className="flex flex-wrap items-center gap-x-2 text-fine text-ink-faint">
        <Forward size={14} aria-hidden="true" />
        <span>{t("forward.label")}</span>
        {roomId && seq && canOpen ? (
          <Link
            to={{ page: "room", roomId, seq }}
            title={t("forward.original")}
            className="min-w-0 py-0.5 hover:underline"
          >
            {sourceSlot}
          </Link>
        ) : (
          sourceSlot
        )}
      </p>
      {isCollapsed ? (
        <CollapsedMessage id={id} onShow={() => setRevealed(true)} />
      ) : (
        <div id={id}>
          {text && (
            <div data-prose className="text-body wrap-anywhere">
              {translation?.forwardedContent ? (
                <BlockText text={translation.forwardedContent} language={translation.language} />
              ) : (
                <BlockText text={text} />
              )}
            </div>
          )}
          {files && <Attachments files={files} roomId={inRoomId} />}
        </div>
      )}
    </blockquote>
  );
}
