export interface User {
  readonly userId: string;
  /** Empty if the user was removed. */
  readonly username: string;
  readonly displayName: string;
  /** Whether the user was removed. */
  readonly former?: boolean;
  /** Whether the account is deactivated: the user cannot sign in or read messages. */
  readonly deactivated?: boolean;
  /** Present if the account is a bot. */
  readonly bot?: true;
  /** Present for a guest, who sees only their own rooms and the members of those rooms. */
  readonly guest?: true;
  /** The phonetic name in kana or Latin letters, used for sorting and search. */
  readonly reading?: string;
  /** The path of the square avatar on the server. Append `?size=small` for lists. */
  readonly pictureUrl?: string;
  readonly status?: UserStatus;
  readonly workingHours?: WorkingHours;
}

/** A custom status: an emoji, a text or both. */
export interface UserStatus {
  readonly emoji?: string;
  readonly text?: string;
  /** When the status expires; absent if it does not. */
  readonly until?: string;
}

export interface WorkingHours {
  /** The weekdays in ascending order; 1 is Monday. */
  readonly days: readonly number[];
  /** A local time in `timeZone`, such as `09:00`. */
  readonly from: string;
  /** A time earlier than `from` is on the next day. */
  readonly to: string;
  readonly timeZone: string;
}

/** Absent fields are unchanged. */
export interface ProfileChange {
  /** The old name stays reserved and still mentions the user. */
  readonly username?: string | undefined;
  readonly displayName?: string | undefined;
  /** An empty string clears the field. */
  readonly reading?: string | undefined;
  /** `null` clears the field. */
  readonly status?: UserStatus | null | undefined;
  /** `null` clears the field. */
  readonly workingHours?: WorkingHours | null | undefined;
}

/** An action that administrators can restrict. */
export type TeamPermission =
  | "create_channels"
  | "invite_members"
  | "invite_guests"
  | "export_rooms"
  | "add_webhooks"
  | "connect_assistants";

/** The caller's own account. */
export interface Self extends User {
  /** Whether the user is a server administrator. */
  readonly admin?: boolean;
  /** True if the user manages accounts, without access to their messages. */
  readonly userManager?: boolean;
  /** The user's {@link TeamPermission}s. Later releases may add values. Absent up to 0.3.0. */
  readonly permissions?: readonly string[];
  /** The retention period of rooms without their own. Absent if messages are kept forever. */
  readonly serverRetentionDays?: number;
  readonly createdAt?: string;
  /** Whether clients may store messages on the device. Older servers omit the field. */
  readonly offlineStorage?: boolean;
}

export interface EmailAddress {
  readonly email?: string;
  /** The address that awaits verification. */
  readonly pendingEmail?: string;
  /** Whether a directory manages the address and the username. */
  readonly managed: boolean;
  /** Whether the server can send email. */
  readonly available: boolean;
}

export interface EmailAddressChange {
  /** An empty string removes the address. */
  readonly email: string;
  /** The language of the emails. */
  readonly language?: string | undefined;
}

export interface ChangedProfiles {
  readonly users: readonly User[];
  readonly nextCursor: string;
  /** Whether the changes are unknown, so that every profile must be treated as stale. */
  readonly reset: boolean;
}

export interface UserPresence {
  readonly userId: string;
  readonly status: "online" | "offline";
  /** Null if the user has never been online. */
  readonly lastSeen: string | null;
}

/** A user, as administrators see the account. */
export interface UserAccount extends User {
  readonly email?: string;
  readonly admin: boolean;
  /** True for a user manager. */
  readonly userManager?: boolean;
  /** Whether the account is deactivated. */
  readonly deactivated: boolean;
  /** The sources of the deactivation, such as `admin`, `scim` or `expiry`. Absent for an active account. */
  readonly deactivatedBy?: readonly string[];
  /** Whether the user has an authenticator app or a passkey. */
  readonly twoFactor?: boolean;
  /** The first that applies of `ldap`, `scim`, `sso` and `local`. */
  readonly source?: string;
  /** Absent if unknown. */
  readonly lastSeen?: string;
  readonly createdAt: string;
  /** When the server deactivates the account; absent if it has no end date. */
  readonly expiresAt?: string;
}

export type CreatedUser = Pick<UserAccount, "userId" | "username" | "guest" | "expiresAt">;

/** The highest server-wide role of a user who is not a bot. */
export type AccountRole = "admin" | "user_manager" | "member" | "guest";

/** The filters and the order of the user list. Servers before 0.4.0 apply only `query`. */
export interface UserSearch {
  /** Any part of a name or email address. */
  readonly query?: string | undefined;
  readonly role?: AccountRole | "bot" | undefined;
  readonly status?: "active" | "deactivated" | undefined;
  readonly twoFactor?: boolean | undefined;
  readonly source?: "ldap" | "scim" | "sso" | "local" | undefined;
  readonly activeSince?: string | undefined;
  /** Also matches users who were never seen. */
  readonly inactiveSince?: string | undefined;
  readonly sort?:
    | "created"
    | "name"
    | "username"
    | "role"
    | "status"
    | "two_factor"
    | "source"
    | "last_seen"
    | undefined;
  /** The default is newest first for times, and otherwise ascending. */
  readonly order?: "asc" | "desc" | undefined;
}

/** A bulk action for 1 to 100 users. `delete` keeps their messages. */
export interface UserAction {
  readonly action: "deactivate" | "reactivate" | "sign_out" | "set_role" | "delete";
  readonly userIds: readonly string[];
  /** Only for `set_role`. */
  readonly role?: AccountRole | undefined;
}

export interface UserActionResult {
  readonly userId: string;
  readonly ok: boolean;
  /** The error code of a rejection, such as `last_admin`. */
  readonly code?: string;
  readonly detail?: string;
}

/** `nextCursor` is absent on the last page. */
export interface UserAccountPage {
  /** The number of all matches. Only on the first page. */
  readonly total?: number;
  readonly users: readonly UserAccount[];
  readonly nextCursor?: string;
}

/** Absent fields are unchanged. */
export interface UserAccountChange {
  /** The old name stays reserved and still mentions the user. */
  readonly username?: string | undefined;
  readonly displayName?: string | undefined;
  /** An empty string clears the field. */
  readonly email?: string | undefined;
  readonly admin?: boolean | undefined;
  /** Grants or revokes the user manager role. */
  readonly userManager?: boolean | undefined;
  readonly deactivated?: boolean | undefined;
  /** A guest cannot be an administrator. */
  readonly guest?: boolean | undefined;
  /** When to deactivate the account. An empty string removes the end date. */
  readonly expiresAt?: string | undefined;
}
