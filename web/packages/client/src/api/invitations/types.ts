/** What an invitation is to be for. */
export interface InviteRequest {
  /** Rooms to which the caller may add members. */
  readonly roomIds?: readonly string[] | undefined;
  /** In seconds, up to 30 days; default 7. */
  readonly expiresIn?: number | undefined;
  /** How many people it lets in, up to 10,000; without it any number. */
  readonly uses?: number | undefined;
}

/** An invitation, as its maker sees it. */
export interface Invite {
  readonly inviteId: string;
  /** Who invites. */
  readonly userId: string;
  readonly createdAt: string;
  readonly expiresAt: string;
  /** Absent for any number. */
  readonly usesLeft?: number;
  readonly roomIds: readonly string[];
  /** The address to which it went by e-mail. */
  readonly sentTo?: string;
  /** What the mail server said where it refused the letter. */
  readonly undeliverable?: string;
}

/** Invitations that go by e-mail, each for one person. */
export interface EmailInviteRequest {
  /** Up to 200 addresses. */
  readonly emails: readonly string[];
  readonly language?: "en" | "ja" | undefined;
  readonly roomIds?: readonly string[] | undefined;
  /** In seconds, up to 30 days; default 7 days. */
  readonly expiresIn?: number | undefined;
}

/** An invitation just made: what lets people in is told this once. */
export interface NewInvite extends Invite {
  readonly code: string;
  /** A page of the web chat that takes the code. */
  readonly url: string;
}

/** An invitation, as whoever has its code sees it. */
export interface Invitation {
  /** The server's. */
  readonly name: string;
  /** The server's name where somebody asked for an account. */
  readonly invitedBy: string;
  /** There when they did, and nobody invites. */
  readonly asked?: true;
  readonly rooms: readonly { readonly roomId: string; readonly name: string | null }[];
  readonly expiresAt: string;
}

/** Who stands in a list, before anybody is invited. */
export interface UserListPreview {
  /** Names that look wrong mean that it is another. */
  readonly encoding: ListEncoding;
  readonly people: readonly UserListEntry[];
}

export type ListEncoding = "utf_8" | "utf_16le" | "utf_16be" | "cp932" | "cp1252";

export interface UserListEntry {
  /** Of the file, from 1. */
  readonly line: number;
  readonly name: string;
  readonly email?: string;
  /** Why nobody is to be invited; absent for who is. */
  readonly leftOut?:
    | "duplicate"
    | "deactivated"
    | "bot"
    | "bad_address"
    | "nobody"
    | "has_account"
    | "invited";
}
