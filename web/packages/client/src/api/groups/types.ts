import type { PageRange } from "../../http/types.js";
import type { User } from "../users/types.js";

/** A named set of users that can be mentioned with `@handle`. */
export interface Group {
  readonly groupId: string;
  readonly handle: string;
  readonly name: string;
  readonly membersCount: number;
  /** The rooms that members are added to. Only for administrators. */
  readonly roomIds?: readonly string[];
  /** Where the members are managed. */
  readonly source: "local" | "ldap" | "scim" | "openid";
}

export interface NewGroup {
  /** Shares the rules and the namespace of usernames. `all` and `here` are reserved. */
  readonly handle: string;
  readonly name: string;
  readonly roomIds?: readonly string[] | undefined;
}

export interface GroupRange extends PageRange {
  /** Filters by a substring of the handle or name. */
  readonly query?: string | undefined;
}

/** `nextCursor` is absent on the last page. */
export interface GroupPage {
  readonly groups: readonly Group[];
  readonly nextCursor?: string;
}

/** `nextCursor` is absent on the last page. */
export interface GroupMemberPage {
  readonly users: readonly User[];
  readonly nextCursor?: string;
}
