import { withQuery } from "../../http/http-client.js";
import type { CallOptions, PageRange } from "../../http/types.js";
import { ApiBase } from "../api-base.js";
import type { Group, GroupMemberPage, GroupPage } from "../schemas.js";
import type { GroupRange } from "./types.js";

/** Reads user groups. Guests can call only `mine`, which returns no groups for them. */
export class GroupsApi extends ApiBase {
  list(range: GroupRange = {}, options?: CallOptions): Promise<GroupPage> {
    return this.http.get(withQuery("/groups", { ...range }), options);
  }

  members(groupId: string, range: PageRange = {}, options?: CallOptions): Promise<GroupMemberPage> {
    return this.http.get(
      withQuery(`/groups/${encodeURIComponent(groupId)}/members`, { ...range }),
      options,
    );
  }

  /** Returns the caller's groups, for example to highlight their mentions. */
  mine(options?: CallOptions): Promise<readonly Group[]> {
    return this.http.list("/users/me/groups", "groups", options);
  }
}
