package io.kodama.model;

import java.util.List;

/**
 * The rarely used fields of a message. All stores and the delivery hints keep them as one JSON
 * object.
 *
 * @param groupMentions in text order
 */
public record MessageExtras(List<GroupMention> groupMentions) {
  public static final MessageExtras NONE = new MessageExtras(List.of());

  public boolean isEmpty() {
    return groupMentions.isEmpty();
  }

  public MessageExtras withGroupMentions(List<GroupMention> mentions) {
    return new MessageExtras(mentions);
  }

  /**
   * A mention of a user group or of the online members, with its range as in {@link Mention}.
   *
   * @param groupId {@link #HERE} for the online members
   */
  public record GroupMention(int from, int to, long groupId) {
    public static final long HERE = 0;
  }
}
