package io.kodama.model;

/** The users who may post in a room. All members can always react and reply in threads. */
public enum PostsFrom {
  MEMBERS,
  /** The owner, room admins and incoming webhooks. */
  ADMINS;

  public static PostsFrom of(boolean adminsOnly) {
    return adminsOnly ? ADMINS : MEMBERS;
  }
}
