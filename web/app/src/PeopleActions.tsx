import { InviteButton } from "./features/invite/InviteButton";
import { ListButton } from "./features/invite/ListButton";
import { ManageLink } from "./features/people/ManageLink";

/** The buttons beside the title of the people page and of its administration page. */
export default function PeopleActions({ isManaging = false }: { readonly isManaging?: boolean }) {
  return (
    <>
      {isManaging ? <ListButton /> : <ManageLink />}
      <InviteButton />
    </>
  );
}
