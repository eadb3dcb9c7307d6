import { withQuery } from "../../http/http-client.js";
import { toWire } from "../../http/json.js";
import type { CallOptions, PageRange } from "../../http/types.js";
import { ApiBase } from "../api-base.js";
import { adminUserPath } from "../paths.js";
import type { UserAccount, UserAccountChange, UserAccountPage } from "./types.js";

/** The `AdminApi` methods for user management. */
export abstract class AdminUserMethods extends ApiBase {
  /**
   * Up to 10,000; the answer is in the same order, and one that exists is returned as it is. One that
   * has the same `externalId`, an id of the application's own, gets the new display name. Set
   * `rejectExisting` if your users choose their names: an existing username then fails the call.
   */
  async createUsers(
    users: readonly {
      readonly username: string;
      readonly displayName?: string | undefined;
      readonly externalId?: string | undefined;
    }[],
    options?: CallOptions & { readonly rejectExisting?: boolean | undefined },
  ): Promise<readonly { readonly userId: string; readonly username: string }[]> {
    const body = { users: users.map(toWire), reject_existing: options?.rejectExisting };
    const response = await this.http.post<{ users: { userId: string; username: string }[] }>(
      "/admin/users",
      body,
      options,
    );
    return response.users;
  }

  /** Makes these users administrators; the answer is who does not exist. */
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

  /** People by any part of a name or address; `limit` 1 to 200, default 50. */
  people(
    range: PageRange & { readonly query?: string | undefined } = {},
    options?: CallOptions,
  ): Promise<UserAccountPage> {
    return this.http.get(withQuery("/admin/users", { ...range }), options);
  }

  /** Who is deactivated is signed out everywhere within a second. */
  changePerson(
    userId: string,
    change: UserAccountChange,
    options?: CallOptions,
  ): Promise<UserAccount> {
    const path = adminUserPath(userId);
    return this.http.patch(path, toWire(change), options);
  }

  /** Takes a person's data away; their messages stay, with or without their texts. */
  removePerson(
    userId: string,
    messages: "keep" | "delete" = "keep",
    options?: CallOptions,
  ): Promise<void> {
    const path = withQuery(adminUserPath(userId), { messages });
    return this.http.delete(path, options);
  }
}
