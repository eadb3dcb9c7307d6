import type { Chat } from "@kodama/chat";
import type { Command } from "@kodama/chat/commands";
import { withAdminTexts } from "@kodama/ui";
import { ROOM_COMMANDS } from "../../features/rooms/roomCommands";
import { REMIND } from "../../features/saved/remindCommand";
import { SETTING_COMMANDS } from "../../features/settings/settingCommands";
import { PAGE_COMMANDS } from "./pageCommands";

const loadAdminCommands = withAdminTexts(() => import("../../features/admin/adminCommands"));

/** Returns all commands. Among equal matches, the palette lists the earlier one first. */
export async function loadRegistry(chat: Chat): Promise<readonly Command[]> {
  const { admin, userManager } = chat.store.getState().self;
  // The other commands also work offline.
  const area = admin || userManager ? await loadAdminCommands().catch(() => undefined) : undefined;
  return [
    REMIND,
    ...PAGE_COMMANDS,
    ...ROOM_COMMANDS,
    ...SETTING_COMMANDS,
    ...(area?.ADMIN_COMMANDS ?? []),
  ];
}
