import { MediaPlayers } from "../features/attachments/players";
import { ModerationDialogs } from "../features/moderation/ModerationDialogs";
import { ProfileCardLayer } from "../features/users/ProfileCardLayer";
import { ModalLayer } from "../features/views/ModalLayer";
import { Toasts } from "./Toasts";

/** The cards, players, dialogs and toasts that outlive a conversation. Render it once in a page. */
export function Layers() {
  return (
    <>
      <ProfileCardLayer />
      <MediaPlayers />
      <ModerationDialogs />
      <ModalLayer />
      <Toasts />
    </>
  );
}
