import { useChat, useIsBlocked } from "@kodama/react/internal/chat/context";
import { toggleBlock } from "@kodama/react/internal/features/moderation/actions";
import { useT } from "@kodama/react/internal/i18n/i18n";
import { Button } from "@kodama/react/internal/ui/Button";
import { MenuItem } from "@kodama/react/internal/ui/Menu";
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
