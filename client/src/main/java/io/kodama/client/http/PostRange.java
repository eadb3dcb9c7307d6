package io.kodama.client.http;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Selects a range of a room's messages. Immutable: each modifier returns a copy. */
public final class PostRange {

  private final @Nullable String anchorParameter;
  private final Object anchor;
  private final @Nullable Long threadSeq;
  private final boolean inRoom;
  private final @Nullable Integer limit;

  private PostRange(
      @Nullable String anchorParameter,
      Object anchor,
      @Nullable Long threadSeq,
      boolean inRoom,
      @Nullable Integer limit) {
    this.anchorParameter = anchorParameter;
    this.anchor = anchor;
    this.threadSeq = threadSeq;
    this.inRoom = inRoom;
    this.limit = limit;
  }

  public static PostRange newest() {
    return new PostRange(null, 0, null, false, null);
  }

  public static PostRange after(long seq) {
    return new PostRange("after_seq", seq, null, false, null);
  }

  public static PostRange before(long seq) {
    return new PostRange("before_seq", seq, null, false, null);
  }

  /** Selects a message and those before and after it. */
  public static PostRange around(long seq) {
    return new PostRange("around_seq", seq, null, false, null);
  }

  /** Selects the first message at or after a time, and those that follow it. */
  public static PostRange from(Instant time) {
    return new PostRange("from_time", time, null, false, null);
  }

  /** Restricts the range to the replies in the thread that a message starts. */
  public PostRange inThread(long firstSeq) {
    return new PostRange(anchorParameter, anchor, firstSeq, inRoom, limit);
  }

  /** Excludes replies that appear only in their thread. */
  public PostRange inRoom() {
    return new PostRange(anchorParameter, anchor, threadSeq, true, limit);
  }

  /** Sets the page size, from 1 to 200. The default is 50. */
  public PostRange limit(int messages) {
    return new PostRange(anchorParameter, anchor, threadSeq, inRoom, messages);
  }

  QueryBuilder toQuery(String path) {
    QueryBuilder query = new QueryBuilder(path).with("thread_seq", threadSeq).with("limit", limit);
    if (anchorParameter != null) {
      query.with(anchorParameter, anchor);
    }
    return inRoom ? query.with("in_room", true) : query;
  }
}
