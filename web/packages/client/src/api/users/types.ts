import type { AccountRole, UserAccount } from "../schemas.js";

/** An action that administrators can restrict. */
export type TeamPermission =
  | "create_channels"
  | "invite_members"
  | "invite_guests"
  | "export_rooms"
  | "add_webhooks"
  | "connect_assistants"
  | "use_model";

export type CreatedUser = Pick<UserAccount, "userId" | "username" | "guest" | "expiresAt">;

/** The filters and the order of the user list. */
export interface UserSearch {
  /** Any part of a name or email address. */
  readonly query?: string | undefined;
  /** Finds exactly this external ID. Cannot be combined with other filters. */
  readonly externalId?: string | undefined;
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
