package io.kodama.core.audit;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.SqlValues;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What an audit log entry says about an action. Start with {@link AuditAction#on}. Never include a
 * secret or the text of a message.
 *
 * <p>Refer to users by ID. Names and email addresses belong only in the fields {@code username},
 * {@code display_name} and {@code email}, which are erased with the user.
 *
 * @param detail human-readable text
 * @param rooms the rooms that the action affects or gives access to
 */
public record AuditEvent(
    AuditAction action,
    String target,
    @Nullable String detail,
    List<RoomId> rooms,
    List<FieldChange> changes) {

  /** A longer list ends with the number of omitted items. */
  private static final int MAX_LISTED_ITEMS = 1_000;

  /**
   * A field's value before and after the action. Null means that it has none, or that it is not
   * recorded.
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record FieldChange(String field, @Nullable String before, @Nullable String after) {

    /** Returns text such as {@code role: member → admin}. */
    public String describe() {
      if (before == null) {
        return after == null ? field : field + ": " + after;
      }
      return "%s: %s → %s".formatted(field, before, Objects.toString(after, "none"));
    }
  }

  public AuditEvent withDetail(@Nullable String text) {
    return new AuditEvent(action, target, text, rooms, changes);
  }

  public AuditEvent in(RoomId room) {
    return in(List.of(room));
  }

  public AuditEvent in(Collection<RoomId> affected) {
    return new AuditEvent(action, target, detail, List.copyOf(affected), changes);
  }

  /** Identifies a message by its room, author and sequence number. */
  public AuditEvent aboutMessage(RoomId room, UserId author, long seq) {
    return in(room).with("author_id", author).with("seq", seq);
  }

  /** Adds a value that has no predecessor, unless it is null or empty. */
  public AuditEvent with(String field, @Nullable Object value) {
    return changed(field, null, value);
  }

  /** Adds the old and new value of a field, unless they are equal. */
  public AuditEvent changed(String field, @Nullable Object before, @Nullable Object after) {
    FieldChange change = new FieldChange(field, format(before), format(after));
    return Objects.equals(change.before(), change.after()) ? this : plus(change);
  }

  /** Adds a field whose values must stay out of the log. */
  public AuditEvent changed(String field) {
    return plus(new FieldChange(field, null, null));
  }

  private AuditEvent plus(FieldChange change) {
    return new AuditEvent(
        action, target, detail, rooms, Stream.concat(changes.stream(), Stream.of(change)).toList());
  }

  private static @Nullable String format(@Nullable Object value) {
    return switch (value) {
      case null -> null;
      case Enum<?> constant -> SqlValues.toColumnValue(constant);
      case OptionalInt number -> number.isEmpty() ? null : Integer.toString(number.getAsInt());
      case Collection<?> items -> items.isEmpty() ? null : join(items);
      default -> value.toString();
    };
  }

  private static String join(Collection<?> items) {
    String listed =
        items.stream()
            .map(AuditEvent::format)
            .sorted()
            .limit(MAX_LISTED_ITEMS)
            .collect(Collectors.joining(", "));
    return items.size() > MAX_LISTED_ITEMS
        ? listed + ", +" + (items.size() - MAX_LISTED_ITEMS)
        : listed;
  }
}
