/** The fields of an invitation for guests. They do not affect an existing account. */
export interface GuestInviteOptions {
  /** Whether new accounts are guests. Requires `roomIds`. */
  readonly guest?: boolean | undefined;
  /** The seconds from registration until the guest is deactivated. Default: unlimited. */
  readonly guestExpiresIn?: number | undefined;
}

/** The options of a new invitation. */
export interface InviteRequest extends GuestInviteOptions {
  /** The rooms that the invitee joins. The caller must be allowed to add members to them. */
  readonly roomIds?: readonly string[] | undefined;
  /** The lifetime in seconds. At most 30 days; default 7 days. */
  readonly expiresIn?: number | undefined;
  /** The maximum number of uses, up to 10,000. Default: unlimited. */
  readonly uses?: number | undefined;
}

/** An invitation, as its creator sees it. */
export interface Invite extends GuestInviteOptions {
  readonly inviteId: string;
  /** The user who created the invitation. */
  readonly userId: string;
  readonly createdAt: string;
  readonly expiresAt: string;
  /** Absent if the number of uses is unlimited. */
  readonly usesLeft?: number;
  readonly roomIds: readonly string[];
  /** The email address that the invitation was sent to. */
  readonly sentTo?: string;
  /** The mail server's response, if it rejected the email. */
  readonly undeliverable?: string;
}

/** A request to send one invitation to each email address. */
export interface EmailInviteRequest extends GuestInviteOptions {
  /** Up to 200 addresses. */
  readonly emails: readonly string[];
  readonly language?: string | undefined;
  readonly roomIds?: readonly string[] | undefined;
  /** The lifetime in seconds. At most 30 days; default 7 days. */
  readonly expiresIn?: number | undefined;
}

/** A new invitation. The code and the link are returned only once. */
export interface NewInvite extends Invite {
  readonly code: string;
  /** A link to the web app that contains the code. */
  readonly url: string;
}

/** An invitation, as the invitee sees it. */
export interface Invitation extends GuestInviteOptions {
  /** The server name. */
  readonly name: string;
  /** The inviter's name, or the server name if the user requested the account. */
  readonly invitedBy: string;
  /** Present if the user requested the account, so that there is no inviter. */
  readonly asked?: true;
  readonly rooms: readonly { readonly roomId: string; readonly name: string | null }[];
  readonly expiresAt: string;
}

/** The parsed entries of a user list, before any invitation is sent. */
export interface UserListPreview {
  /** The encoding used to read the file. Garbled names indicate that it is the wrong one. */
  readonly encoding: ListEncoding;
  readonly people: readonly UserListEntry[];
}

export type ListEncoding = "utf_8" | "utf_16le" | "utf_16be" | "cp932" | "cp1252";

export interface UserListEntry {
  /** The line number in the file, starting at 1. */
  readonly line: number;
  readonly name: string;
  readonly email?: string;
  /** Why the entry is skipped; absent if the user can be invited. */
  readonly leftOut?:
    | "duplicate"
    | "deactivated"
    | "bot"
    | "bad_address"
    | "nobody"
    | "has_account"
    | "invited";
}
