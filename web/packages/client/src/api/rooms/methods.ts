import { withQuery } from "../../http/http-client.js";
import { toWire } from "../../http/json.js";
import type { CallOptions, PageRange } from "../../http/types.js";
import { ApiBase } from "../api-base.js";
import { roomPath } from "../paths.js";
import type {
  Channel,
  EventPage,
  EventsFrom,
  MemberPage,
  NewRoom,
  PostsFrom,
  Role,
  Room,
  RoomPage,
  SidebarLayout,
} from "../schemas.js";
import type { EventRange, RoomRange } from "./types.js";

/** The `KodamaApi` methods for rooms and their members. */
export abstract class RoomMethods extends ApiBase {
  /**
   * Creates a room with the caller as a member. Returns the existing direct room, if there is one.
   *
   * With `unique`, a channel whose name is in use rejects with the code `taken`, an unnamed group
   * of the same users is reused, and a direct room with the caller's own ID is their notes to self.
   * An unnamed group has no owner. `equalRights: true` implies `unique`.
   */
  createRoom(
    room: NewRoom & {
      readonly unique?: boolean | undefined;
      readonly equalRights?: boolean | undefined;
      /** Lets members pin messages, set the topic and add colleagues. The room needs a name. */
      readonly membersManage?: boolean | undefined;
    },
    options?: CallOptions,
  ): Promise<Room> {
    return this.http.post("/rooms", toWire(room), options);
  }

  /** Returns the caller's rooms, most recently active first. `limit` is 1 to 500, default 100. */
  rooms(range: RoomRange = {}, options?: CallOptions): Promise<RoomPage> {
    return this.http.get(withQuery("/rooms", { ...range }), options);
  }

  room(
    roomId: string,
    options?: CallOptions & { readonly include?: readonly "threads"[] | undefined },
  ): Promise<Room> {
    return this.http.get(
      withQuery(roomPath(roomId), { include: options?.include?.join() || undefined }),
      options,
    );
  }

  /** Updates a room. Only the owner can archive or unarchive it. */
  updateRoom(
    roomId: string,
    change: {
      readonly name?: string | undefined;
      readonly archived?: boolean | undefined;
      readonly eventsFrom?: EventsFrom | undefined;
      /** The minimum seconds between a member's messages, up to 21,600; 0 turns slow mode off. */
      readonly slowModeS?: number | undefined;
      /** Up to 250 characters. An empty string removes the topic. */
      readonly topic?: string | undefined;
      readonly postsFrom?: PostsFrom | undefined;
      /** Lets members pin messages, set the topic and add colleagues. */
      readonly membersManage?: boolean | undefined;
      /** Turns a channel into a private group, permanently. For the owner. */
      readonly makePrivate?: boolean | undefined;
    },
    options?: CallOptions,
  ): Promise<Room> {
    return this.http.patch(roomPath(roomId), toWire(change), options);
  }

  deleteRoom(roomId: string, options?: CallOptions): Promise<void> {
    return this.http.delete(roomPath(roomId), options);
  }

  /** Returns the public channels whose name contains `text`, best match first, or all of them. */
  channels(text?: string, options?: CallOptions): Promise<readonly Channel[]> {
    const path = withQuery("/channels", { query: text });
    return this.http.list(path, "channels", options);
  }

  join(roomId: string, options?: CallOptions): Promise<void> {
    return this.http.post(`${roomPath(roomId)}/join`, undefined, options);
  }

  leave(roomId: string, options?: CallOptions): Promise<void> {
    return this.http.post(`${roomPath(roomId)}/leave`, undefined, options);
  }

  members(roomId: string, range: PageRange = {}, options?: CallOptions): Promise<MemberPage> {
    const path = withQuery(`${roomPath(roomId)}/members`, { ...range });
    return this.http.get(path, options);
  }

  /** Returns the room's join, leave and rename events. */
  events(roomId: string, range: EventRange = {}, options?: CallOptions): Promise<EventPage> {
    const path = withQuery(`${roomPath(roomId)}/events`, {
      from_seq: range.fromSeq,
      to_seq: range.toSeq,
      limit: range.limit,
    });
    return this.http.get(path, options);
  }

  /**
   * Adds a member or changes a member's role. An owner who transfers ownership becomes an admin.
   */
  putMember(
    roomId: string,
    userId: string,
    role: Role = "member",
    options?: CallOptions,
  ): Promise<void> {
    return this.http.put(memberPath(roomId, userId), { role }, options);
  }

  /** Sets whether a member stays in the room after leaving their groups. */
  setDirectMembership(
    roomId: string,
    userId: string,
    direct: boolean,
    options?: CallOptions,
  ): Promise<void> {
    const path = `${roomPath(roomId)}/direct-members/${encodeURIComponent(userId)}`;
    return direct ? this.http.put(path, undefined, options) : this.http.delete(path, options);
  }

  removeMember(roomId: string, userId: string, options?: CallOptions): Promise<void> {
    return this.http.delete(memberPath(roomId, userId), options);
  }

  /** Returns the caller's favorites and sidebar sections. */
  sidebar(options?: CallOptions): Promise<SidebarLayout> {
    return this.http.get("/users/me/sidebar", options);
  }

  /** Replaces the sidebar. Rejects with the code `changed` unless `rev` is the current one. */
  setSidebar(sidebar: SidebarLayout, options?: CallOptions): Promise<SidebarLayout> {
    const body = { ...sidebar, sections: sidebar.sections.map(toWire) };
    return this.http.put("/users/me/sidebar", body, options);
  }
}

function memberPath(roomId: string, userId: string): string {
  return `${roomPath(roomId)}/members/${encodeURIComponent(userId)}`;
}
