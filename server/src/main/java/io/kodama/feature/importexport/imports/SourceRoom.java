package io.kodama.feature.importexport.imports;

import io.kodama.model.EventPublishers;
import io.kodama.model.PostsFrom;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A room of the source system.
 *
 * @param name null for a room that is named after its members
 * @param members the source ids of the members; other authors do not become members
 * @param description the topic and the purpose, as far as they are set; the first becomes the topic
 * @param own null unless the source is Kodama
 */
public record SourceRoom(
    String id,
    Kind kind,
    @Nullable String name,
    List<String> members,
    @Nullable String creator,
    boolean archived,
    List<String> description,
    Set<String> admins,
    boolean membersManage,
    @Nullable KodamaFields own) {

  /**
   * The fields that only a Kodama export has.
   *
   * @param createdMillis 0 if unknown
   * @param joinedMillis by member id
   * @param retentionDays null if the team's setting applies
   * @param eventsFrom null for the default
   * @param slowModeSeconds 0 if slow mode is off
   */
  public record KodamaFields(
      long createdMillis,
      Map<String, Long> joinedMillis,
      @Nullable Integer retentionDays,
      @Nullable EventPublishers eventsFrom,
      int slowModeSeconds,
      PostsFrom postsFrom,
      boolean equalRights) {}

  /** Returns this room with room admins, who must also be members. */
  public SourceRoom withAdmins(Set<String> ids) {
    return new SourceRoom(
        id, kind, name, members, creator, archived, description, ids, membersManage, own);
  }

  /** Returns this room with the setting {@code members_manage}. */
  public SourceRoom withMembersManage(boolean on) {
    return new SourceRoom(id, kind, name, members, creator, archived, description, admins, on, own);
  }

  /** Creates a room without a description. */
  public SourceRoom(
      String id,
      Kind kind,
      @Nullable String name,
      List<String> members,
      @Nullable String creator,
      boolean archived) {
    this(id, kind, name, members, creator, archived, List.of(), Set.of(), false, null);
  }

  /** Returns this room with a description: its distinct, non-blank parts. */
  public SourceRoom withDescription(String... parts) {
    List<String> text =
        Arrays.stream(parts).map(String::strip).filter(part -> !part.isEmpty()).distinct().toList();
    return new SourceRoom(
        id, kind, name, members, creator, archived, text, admins, membersManage, own);
  }

  /** The room type, which determines who may join. */
  public enum Kind {
    CHANNEL,
    /** A private room with any number of members. */
    GROUP,
    /** A room with a fixed pair of members. */
    DIRECT
  }
}
