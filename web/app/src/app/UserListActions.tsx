import { useIsGuest } from "../chat/context";
import { AdminLink } from "../features/admin/AdminLink";
import { BulkInviteButton } from "../features/invitations/BulkInviteButton";
import { InviteButton } from "../features/invitations/InviteButton";

/** The buttons beside the title of the people page and of its administration page. */
export default function UserListActions({ isManaging = false }: { readonly isManaging?: boolean }) {
  const isGuest = useIsGuest();
  return (
    <>
      {isManaging ? <BulkInviteButton /> : <AdminLink />}
      {!isGuest && <InviteButton />}
    </>
  );
}
