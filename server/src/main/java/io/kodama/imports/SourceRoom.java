package io.kodama.imports;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A conversation of another chat.
 *
 * @param name null for one that is called by its people
 * @param members ids of people; writers who are not among them are not let in
 * @param description the topic and purpose; empty for none
 */
public record SourceRoom(
    String id,
    Kind kind,
    @Nullable String name,
    List<String> members,
    @Nullable String creator,
    boolean archived,
    String description) {

  /** Creates a room without a description. */
  public SourceRoom(
      String id,
      Kind kind,
      @Nullable String name,
      List<String> members,
      @Nullable String creator,
      boolean archived) {
    this(id, kind, name, members, creator, archived, "");
  }

  /** Returns this room with a description: its distinct, non-blank parts, one on each line. */
  public SourceRoom describedAs(String... parts) {
    String text =
        Arrays.stream(parts)
            .map(String::strip)
            .filter(part -> !part.isEmpty())
            .distinct()
            .collect(Collectors.joining("\n"));
    return new SourceRoom(id, kind, name, members, creator, archived, text);
  }

  /** Who may come. */
  public enum Kind {
    CHANNEL,
    /** A private one, of however many people. */
    GROUP,
    /** Of two people, for ever. */
    DIRECT
  }
}
