import { ManageLink } from "../features/admin/AdminLink";
import { ListButton } from "../features/invitations/BulkInviteButton";
import { InviteButton } from "../features/invitations/InviteButton";

/** The buttons beside the title of the people page and of its administration page. */
export default function PeopleActions({ isManaging = false }: { readonly isManaging?: boolean }) {
  return (
    <>
      {isManaging ? <ListButton /> : <ManageLink />}
      <InviteButton />
    </>
  );
}
