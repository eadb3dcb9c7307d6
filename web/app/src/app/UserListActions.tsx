import { useIsGuest } from "@kodama/react/internal/chat/context";
import { InviteButton } from "../features/invitations/InviteButton";

/** The button beside the title of the people page. */
export default function UserListActions() {
  return !useIsGuest() && <InviteButton />;
}
