import type { RoomCommand } from "@kodama/client";
import { tabId } from "@kodama/ui/browser";
import type { Chat } from "../../../chat/chat";
import { putCommandResponse } from "./commandResponses";

/** Runs a bot's command and adds its ephemeral response to the conversation. */
export async function runBotCommand(
  { client, store }: Chat,
  roomId: string,
  { name, userId }: RoomCommand,
  text: string,
): Promise<void> {
  const answer = await client.api.bots.run(roomId, name, text, { tabId: tabId() });
  if (answer.text && !answer.ephemeralId) {
    putCommandResponse(store, roomId, {
      userId,
      timestamp: new Date().toISOString(),
      command: `/${name} ${text}`.trim(),
      text: answer.text,
    });
  }
}
