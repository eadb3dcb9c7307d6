import { useChat, useIsBlocked } from "@kodama/chat";
import { toggleBlock } from "@kodama/chat/moderation";
import { Button, MenuItem } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { CircleSlash } from "lucide-react";

/** Blocks or unblocks the peer in the details of a direct room. */
export function BlockButton({ userId }: { readonly userId: string }) {
  const t = useT();
  const chat = useChat();
  const isBlocked = useIsBlocked(userId);
  return (
    <Button
      kind={isBlocked ? "quiet" : "quietDanger"}
      size="small"
      onClick={() => void toggleBlock(chat, userId)}
    >
      {t(isBlocked ? "unblock.user" : "block.user")}
    </Button>
  );
}

/** Blocks or unblocks a member in the member list. */
export function BlockMenuItem({ userId }: { readonly userId: string }) {
  const t = useT();
  const chat = useChat();
  const isBlocked = useIsBlocked(userId);
  return (
    <MenuItem icon={<CircleSlash size={16} />} onSelect={() => void toggleBlock(chat, userId)}>
      {t(isBlocked ? "unblock.user" : "block.user")}
    </MenuItem>
  );
}
