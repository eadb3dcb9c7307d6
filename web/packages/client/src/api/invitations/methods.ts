import { toWire } from "../../http/json.js";
import type { CallOptions } from "../../http/types.js";
import { ApiBase } from "../api-base.js";
import type { EmailInviteRequest, Invitation, Invite, InviteRequest, NewInvite } from "./types.js";

/** The `KodamaApi` methods for invitations. */
export abstract class InvitationMethods extends ApiBase {
  /** Makes an invitation; its code and link are told this once. */
  invite(invite: InviteRequest = {}, options?: CallOptions): Promise<NewInvite> {
    return this.http.post("/invites", toWire(invite), options);
  }

  /** The codes are in the letters alone. */
  async sendInvites(
    request: EmailInviteRequest,
    options?: CallOptions,
  ): Promise<readonly Invite[]> {
    const path = "/invites/letters";
    const body = toWire(request);
    return (await this.http.post<{ invites: Invite[] }>(path, body, options)).invites;
  }

  /** Those that are good, the newest first: the caller's own, for administrators everybody's. */
  invites(options?: CallOptions): Promise<readonly Invite[]> {
    return this.http.list("/invites", "invites", options);
  }

  endInvite(inviteId: string, options?: CallOptions): Promise<void> {
    return this.http.delete(invitePath(inviteId), options);
  }

  /** Needs no token. */
  invitation(code: string, options?: CallOptions): Promise<Invitation> {
    return this.http.get(invitePath(code), options);
  }

  /** Joins the rooms of an invitation. */
  acceptInvite(code: string, options?: CallOptions): Promise<void> {
    return this.http.post(`${invitePath(code)}/accept`, undefined, options);
  }
}

function invitePath(invite: string): string {
  return `/invites/${encodeURIComponent(invite)}`;
}
