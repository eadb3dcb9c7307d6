import { useIsGuest } from "@kodama/chat";
import { InviteButton } from "../features/invitations/InviteButton";

/** The button beside the title of the people page. */
export default function UserListActions() {
  return !useIsGuest() && <InviteButton />;
}
