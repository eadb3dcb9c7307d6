import { withQuery } from "../../http/http-client.js";
import { toWire } from "../../http/json.js";
import type { CallOptions, PageRange } from "../../http/types.js";
import { ApiBase } from "../api-base.js";
import { adminUserPath } from "../paths.js";
import type {
  UserAccount,
  UserAccountChange,
  UserAccountPage,
  UserAction,
  UserActionResult,
} from "../schemas.js";
import type { CreatedUser, UserSearch } from "./types.js";

/** The `AdminApi` methods for user management. */
export abstract class AdminUserMethods extends ApiBase {
  /**
   * Creates up to 10,000 users and returns them in the same order. An existing user is returned
   * unchanged, except that a user with the same `externalId`, the application's id, gets the new
   * display name. Set `rejectExisting` if your users choose their names: an existing username then
   * fails the call.
   */
  async createUsers(
    users: readonly {
      /** Required without `externalId`. */
      readonly username?: string | undefined;
      readonly displayName?: string | undefined;
      readonly externalId?: string | undefined;
      /** A verified address, which can receive password reset links. */
      readonly email?: string | undefined;
      readonly jobTitle?: string | undefined;
      readonly department?: string | undefined;
      readonly phone?: string | undefined;
      readonly guest?: boolean | undefined;
      /** Creates a guest who cannot edit their profile or open direct rooms. */
      readonly managed?: boolean | undefined;
      /** Replaces the application data. Its keys are not converted. */
      readonly data?: Readonly<Record<string, unknown>> | undefined;
      /** When to deactivate the account. */
      readonly expiresAt?: string | undefined;
    }[],
    options?: CallOptions & { readonly rejectExisting?: boolean | undefined },
  ): Promise<readonly CreatedUser[]> {
    const body = { users: users.map(toWire), reject_existing: options?.rejectExisting };
    const response = await this.http.post<{ users: CreatedUser[] }>("/admin/users", body, options);
    return response.users;
  }

  /** Makes these users administrators. Returns the usernames that do not exist. */
  async nameAdmins(
    usernames: readonly string[],
    options?: CallOptions,
  ): Promise<readonly string[]> {
    const response = await this.http.post<{ unknown: string[] }>(
      "/admin/admins",
      { usernames },
      options,
    );
    return response.unknown;
  }

  /**
   * Lists users, optionally by a substring of a name or email address. `limit` is 1 to 200, default
   * 50.
   */
  people(range: PageRange & UserSearch = {}, options?: CallOptions): Promise<UserAccountPage> {
    const { externalId, twoFactor, activeSince, inactiveSince, ...rest } = range;
    const query = {
      ...rest,
      external_id: externalId,
      two_factor: twoFactor?.toString(),
      active_since: activeSince,
      inactive_since: inactiveSince,
    };
    return this.http.get(withQuery("/admin/users", query), options);
  }

  /** Applies an action to each user separately. The server rejects the caller's own account. */
  async applyUserAction(
    action: UserAction,
    options?: CallOptions,
  ): Promise<readonly UserActionResult[]> {
    const response = await this.http.post<{ results: UserActionResult[] }>(
      "/admin/user-actions",
      toWire(action),
      options,
    );
    return response.results;
  }

  /** Updates a user. A deactivated user is signed out on all devices within a second. */
  changePerson(
    userId: string,
    change: UserAccountChange,
    options?: CallOptions,
  ): Promise<UserAccount> {
    const path = adminUserPath(userId);
    return this.http.patch(path, toWire(change), options);
  }

  /**
   * Removes a user's personal data. The messages remain; `messages` selects whether their text
   * does.
   */
  removePerson(
    userId: string,
    messages: "keep" | "delete" = "keep",
    options?: CallOptions,
  ): Promise<void> {
    const path = withQuery(adminUserPath(userId), { messages });
    return this.http.delete(path, options);
  }
}
