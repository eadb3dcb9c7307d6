package io.kodama.feature.sidebar;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.model.UserId;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SidebarIT {
  private static final String PATH = "/users/me/sidebar";

  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser ann = api.createUser();
  private final ApiUser ben = api.createUser();

  private TestResponse put(long rev, List<?> sections, List<?> favorites) {
    return ann.put(PATH, Map.of("rev", rev, "sections", sections, "favorites", favorites));
  }

  private static Map<String, Object> section(String name, String... rooms) {
    return Map.of("name", name, "room_ids", rooms, "collapsed", true);
  }

  @Test
  void shouldKeepOrderAndDropRoomsThatTheUserIsNotIn() {
    String first = api.createGroup(ben, ann).toString();
    String second = api.createGroup(ben, ann).toString();
    String foreign = api.createGroup(ben).toString();

    TestResponse stored =
        put(0, List.of(section("仕事", foreign, first)), List.of(second, first, second, "9"));

    assertThat(stored.json().get("favorites"))
        .extracting(JsonNode::asText)
        .containsExactly(second, first);
    assertThat(stored.json().at("/sections/0/room_ids"))
        .extracting(JsonNode::asText)
        .containsExactly(first);
    assertThat(ann.get(PATH).json()).isEqualTo(stored.json());
    assertThat(ben.get(PATH).body()).isEqualTo("{\"rev\":0,\"sections\":[],\"favorites\":[]}");
    ann.post("/rooms/" + first + "/leave");
    assertThat(ann.get(PATH).body())
        .contains("仕事", "\"collapsed\":true", second)
        .doesNotContain(first);
  }

  @Test
  void shouldAcceptOneWriteForEachRevision() {
    assertThat(put(1, List.of(), List.of()).code()).isEqualTo("changed");
    for (int rev : List.of(0, 1)) {
      assertThat(IntStream.range(0, 4).parallel().map(_ -> put(rev, List.of(), List.of()).status()))
          .containsExactlyInAnyOrder(200, 409, 409, 409);
    }
    assertThat(ann.get(PATH).text("rev")).isEqualTo("2");
  }

  @Test
  void shouldEnforceLimits() {
    assertThat(
            List.of(
                put(-1, List.of(), List.of()),
                ann.put(PATH, Map.of()),
                put(0, Collections.nCopies(51, section("a")), List.of()),
                put(0, Collections.singletonList(null), List.of()),
                put(0, List.of(section(" ")), List.of()),
                put(0, List.of(section("a".repeat(101))), List.of()),
                put(0, List.of(), List.of("x")),
                put(0, List.of(), Collections.singletonList(null)),
                put(
                    0,
                    List.of(),
                    IntStream.rangeClosed(1, 2_001).mapToObj(Integer::toString).toList())))
        .extracting(TestResponse::status)
        .containsOnly(422);
    assertThat(put(0, Collections.nCopies(50, section("🌳".repeat(100))), List.of()).status())
        .isEqualTo(200);
  }

  @Test
  void shouldEraseTheSidebarWithTheUser() {
    assertThat(put(0, List.of(section("private")), List.of()).status()).isEqualTo(200);
    assertThat(api.admin().delete("/admin/users/" + ann.id()).status()).isLessThan(300);
    assertThat(new SidebarStore(api.database).find(UserId.parse(ann.id()).orElseThrow()).sidebar())
        .isEqualTo(Sidebar.EMPTY);
  }
}
