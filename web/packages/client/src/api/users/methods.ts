import { withQuery } from "../../http/http-client.js";
import { toWire } from "../../http/json.js";
import type { CallOptions } from "../../http/types.js";
import { ApiBase } from "../api-base.js";
import type {
  ChangedProfiles,
  DirectoryPage,
  ProfileChange,
  Self,
  User,
  UserPresence,
  UserProfile,
  UserState,
} from "../schemas.js";

/** The `KodamaApi` methods for users and profiles. */
export abstract class UserMethods extends ApiBase {
  me(options?: CallOptions): Promise<Self> {
    return this.http.get("/users/me", options);
  }

  /** Returns several parts of the caller's private state at once. */
  async myState<Part extends keyof UserState>(
    include: readonly Part[],
    options?: CallOptions,
  ): Promise<Required<Pick<UserState, Part>>> {
    const path = withQuery("/users/me/state", { include: include.join() });
    return (await this.http.get<{ included: Required<Pick<UserState, Part>> }>(path, options))
      .included;
  }

  /**
   * Returns the profiles that changed since the call that returned `cursor`. Get the first cursor before
   * reading any profile.
   */
  profileChanges(cursor?: string, options?: CallOptions): Promise<ChangedProfiles> {
    return this.http.get(withQuery("/profile-changes", { cursor }), options);
  }

  /** Updates the caller's name and profile. The server notifies all online users. */
  updateMe(change: ProfileChange, options?: CallOptions): Promise<Self> {
    const { status, workingHours } = change;
    const body = {
      ...toWire(change),
      // On the wire, an empty object clears the field and null leaves it unchanged.
      status: status === null ? {} : status,
      working_hours: workingHours === undefined ? undefined : toWire(workingHours ?? {}),
    };
    return this.http.patch("/users/me", body, options);
  }

  /**
   * Sets the caller's avatar from a PNG, JPEG, WebP or GIF of at most 12 MiB. The server stores a
   * small square cropped from the center.
   */
  setPicture(picture: Blob, options?: CallOptions): Promise<Self> {
    return this.http.put("/users/me/picture", picture, options);
  }

  removePicture(options?: CallOptions): Promise<Self> {
    return this.http.delete("/users/me/picture", options);
  }

  /**
   * Finds users by a substring of their names, best match first. `limit` is 1 to 100, default 20.
   * With `roomId`, the members of that room come first if the caller is one of them.
   */
  findUsers(
    text: string,
    options: CallOptions & {
      readonly limit?: number | undefined;
      readonly roomId?: string | undefined;
    } = {},
  ): Promise<readonly User[]> {
    const { limit, roomId } = options;
    const path = withQuery("/users", { query: text, limit, room_id: roomId });
    return this.http.list(path, "users", options);
  }

  /** Returns the users with these 1 to 100 IDs, in no particular order. Omits unknown IDs. */
  users(userIds: readonly string[], options?: CallOptions): Promise<readonly User[]> {
    return this.http.list(
      withQuery("/users", { ids: userIds.map(encodeURIComponent).join() }),
      "users",
      options,
    );
  }

  user(userId: string, options?: CallOptions): Promise<User> {
    return this.http.get(`/users/${encodeURIComponent(userId)}`, options);
  }

  /** Like `user`, with the phone number and the local time. */
  userProfile(userId: string, options?: CallOptions): Promise<UserProfile> {
    return this.http.get(`/users/${encodeURIComponent(userId)}/profile`, options);
  }

  /**
   * Lists users by name. Each word of `query` must occur in a name, the job title or the department.
   * `limit` is 1 to 100, default 50.
   */
  directory(
    range: {
      readonly query?: string | undefined;
      readonly cursor?: string | undefined;
      readonly limit?: number | undefined;
    } = {},
    options?: CallOptions,
  ): Promise<DirectoryPage> {
    return this.http.get(withQuery("/directory", { ...range }), options);
  }

  presence(userId: string, options?: CallOptions): Promise<UserPresence> {
    const path = `/users/${encodeURIComponent(userId)}/presence`;
    return this.http.get(path, options);
  }
}
