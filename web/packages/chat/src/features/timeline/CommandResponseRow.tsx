import { Avatar, cx, userColor } from "@kodama/ui";
import { useChat } from "../../chat/context";
import { useName } from "../../chat/store/names";
import type { CommandResponse } from "../../chat/store/store";
import { putCommandResponse } from "../integrations/bots/commandResponses";
import { EphemeralMessage } from "../integrations/bots/EphemeralMessage";
import { BotButtons } from "../integrations/bots/MessageButtons";
import { AccountBadge } from "../users/UserBadges";
import { MessageBlocks } from "./MessageContent";
import type { RowLayout } from "./rowLayout";

/** A bot's response to the user's slash command, or its ephemeral message. */
export default function CommandResponseRow({
  roomId,
  response,
  layout,
}: {
  readonly roomId: string;
  readonly response: CommandResponse;
  readonly layout: RowLayout;
}) {
  const { client, store } = useChat();
  const { userId, command, text, ephemeralId, buttons, buttonToken } = response;
  const hasBlocks = !!response.blocks?.length;
  const name = useName(userId);
  return (
    <div
      {...userColor(userId)}
      className={cx("flex px-2 py-1.75", layout === "column" ? "gap-3" : "gap-2")}
    >
      <Avatar
        id={userId}
        name={name}
        size={layout === "column" ? "medium" : "bubble"}
        className="mt-0.5 self-start"
      />
      <div className="min-w-0">
        <p className="flex items-baseline gap-2 leading-5">
          <bdi translate="no" className="truncate text-sm font-semibold text-name">
            {name}
          </bdi>
          <AccountBadge userId={userId} />
          <span translate="no" className="truncate text-fine text-ink-faint">
            {command}
          </span>
        </p>
        <EphemeralMessage
          text={text}
          blocksSlot={
            hasBlocks &&
            ephemeralId && (
              <MessageBlocks message={{ ...response, roomId, messageId: ephemeralId }} />
            )
          }
          onClose={() => putCommandResponse(store, roomId, { ...response, text: "" })}
        >
          {!hasBlocks && ephemeralId && buttonToken && (
            <BotButtons
              roomId={roomId}
              messageId={ephemeralId}
              buttons={buttons}
              onPress={(id, options) =>
                client.api.bots.pressEphemeral(roomId, buttonToken, id, options)
              }
            />
          )}
        </EphemeralMessage>
      </div>
    </div>
  );
}
