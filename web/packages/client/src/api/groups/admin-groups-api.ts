import { withQuery } from "../../http/http-client.js";
import { toWire } from "../../http/json.js";
import type { CallOptions, PageRange } from "../../http/types.js";
import { ApiBase } from "../api-base.js";
import type { Group, GroupMemberPage, GroupPage, NewGroup } from "../schemas.js";
import type { GroupRange } from "./types.js";

/** Manages user groups. The server updates the members of a group's rooms within 5 seconds. */
export class AdminGroupsApi extends ApiBase {
  list(range: GroupRange = {}, options?: CallOptions): Promise<GroupPage> {
    return this.http.get(withQuery("/admin/groups", { ...range }), options);
  }

  create(group: NewGroup, options?: CallOptions): Promise<Group> {
    return this.http.post("/admin/groups", toWire(group), options);
  }

  /** Updates the given fields. `roomIds` replaces the list. */
  update(groupId: string, change: Partial<NewGroup>, options?: CallOptions): Promise<Group> {
    return this.http.patch(groupPath(groupId), toWire(change), options);
  }

  /** Deletes a group. Members leave the rooms that they were in only through it. */
  delete(groupId: string, options?: CallOptions): Promise<void> {
    return this.http.delete(groupPath(groupId), options);
  }

  members(groupId: string, range: PageRange = {}, options?: CallOptions): Promise<GroupMemberPage> {
    return this.http.get(withQuery(`${groupPath(groupId)}/members`, { ...range }), options);
  }

  /** Fails with `managed` unless the group's source is `local`, as does `removeMember`. */
  addMember(groupId: string, userId: string, options?: CallOptions): Promise<void> {
    return this.http.put(memberPath(groupId, userId), undefined, options);
  }

  removeMember(groupId: string, userId: string, options?: CallOptions): Promise<void> {
    return this.http.delete(memberPath(groupId, userId), options);
  }
}

function groupPath(groupId: string): string {
  return `/admin/groups/${encodeURIComponent(groupId)}`;
}

function memberPath(groupId: string, userId: string): string {
  return `${groupPath(groupId)}/members/${encodeURIComponent(userId)}`;
}
