package io.kodama.feature.sidebar;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiJson;
import io.kodama.core.rest.RequestFields;
import io.kodama.model.RoomId;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A user's arrangement of rooms. All lists are in display order. */
public record Sidebar(List<Section> sections, List<RoomId> favorites) {
  public static final Sidebar EMPTY = new Sidebar(List.of(), List.of());

  private static final int MAX_SECTIONS = 50;
  public static final int MAX_ROOMS = 2_000;

  public record Section(
      String name,
      List<RoomId> roomIds,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean collapsed) {}

  private record Fields(
      @Nullable List<@Nullable SectionFields> sections,
      @Nullable List<@Nullable String> favorites) {}

  private record SectionFields(
      @Nullable String name,
      @Nullable List<@Nullable String> roomIds,
      @Nullable Boolean collapsed) {}

  /**
   * Parses the JSON of the API. An absent list is empty.
   *
   * @throws ApiException if it is invalid or exceeds a limit
   */
  public static Sidebar parse(byte[] json) {
    Fields fields = ApiJson.read(json, Fields.class);
    List<Section> sections =
        fields.sections() == null
            ? List.of()
            : fields.sections().stream().map(Sidebar::parseSection).toList();
    if (sections.size() > MAX_SECTIONS) {
      throw ApiException.invalid("sections must have at most " + MAX_SECTIONS + " items");
    }
    Sidebar sidebar = new Sidebar(sections, parseRooms(fields.favorites(), "favorites"));
    if (sidebar.rooms().size() > MAX_ROOMS) {
      throw ApiException.invalid(
          "sections and favorites must list at most " + MAX_ROOMS + " rooms in total");
    }
    return sidebar;
  }

  private static Section parseSection(@Nullable SectionFields fields) {
    if (fields == null) {
      throw ApiException.invalid("sections must not contain null");
    }
    return new Section(
        RequestFields.roomName(RequestFields.required(fields.name(), "sections.name")),
        parseRooms(fields.roomIds(), "room_ids"),
        Boolean.TRUE.equals(fields.collapsed()));
  }

  private static List<RoomId> parseRooms(@Nullable List<@Nullable String> ids, String field) {
    return ids == null
        ? List.of()
        : ids.stream()
            .map(id -> RequestFields.room(id == null ? "" : id, "each item of " + field))
            .distinct()
            .toList();
  }

  /** Returns the rooms of all lists. */
  public List<RoomId> rooms() {
    return Stream.concat(
            favorites.stream(), sections.stream().flatMap(section -> section.roomIds().stream()))
        .toList();
  }

  /** Replaces each room, and drops those without a replacement. Empty sections stay. */
  public Sidebar mapRooms(Function<RoomId, Optional<RoomId>> replacement) {
    UnaryOperator<List<RoomId>> map =
        rooms -> rooms.stream().map(replacement).flatMap(Optional::stream).toList();
    return new Sidebar(
        sections.stream()
            .map(one -> new Section(one.name(), map.apply(one.roomIds()), one.collapsed()))
            .toList(),
        map.apply(favorites));
  }
}
