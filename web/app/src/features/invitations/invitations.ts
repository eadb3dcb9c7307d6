import { type InviteRequest, isDirectMessage, type KodamaApi, type Room } from "@kodama/client";
import { dates, type Language, translator } from "@kodama/ui/i18n";

/** An invitation with a self-contained link, ready to share. */
export interface ShareableInvitation {
  readonly url: string;
  readonly expiresAt: string;
  /** The server name and the inviter's name, as the recipient sees them. */
  readonly server: string;
  readonly invitedBy: string;
}

export async function createInvitation(
  api: KodamaApi,
  request: InviteRequest,
): Promise<ShareableInvitation> {
  const { code, url, expiresAt } = await api.invite(request);
  const { name: server, invitedBy } = await api.invitation(code);
  return { url, expiresAt, server, invitedBy };
}

/** Returns the invitation text in the recipient's language. */
export function invitationText(invitation: ShareableInvitation, language: Language): string {
  const t = translator(language);
  return t("invite.letter", {
    name: invitation.invitedBy,
    server: invitation.server,
    url: invitation.url,
    day: dates(language, t).date(new Date(invitation.expiresAt)),
  });
}

/** Whether the user may invite others to a room. */
export function mayInviteTo(room: Room): boolean {
  return !isDirectMessage(room) && (room.role === "owner" || room.role === "admin");
}
