package io.kodama.app.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.releases.PlainApiClient.Response;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/**
 * Writes messages with files, and verifies later that the server has exactly those that it must
 * keep.
 */
final class Diary {

  static final int RETENTION_DAYS = 200;

  /** The files of each {@link #write} that never expire. */
  static final int PERMANENT_FILES = 2;

  private record Entry(int day, String room, String path, String text, String file) {}

  private final SimulatedServer server;
  private final SimulatedUser admin;
  private final SimulatedUser author;
  private final String permanentRoom;
  private final String expiringRoom;
  private final String heldRoom;
  private final String hold;
  private final List<Entry> entries = new ArrayList<>();

  Diary(SimulatedServer server, SimulatedUser admin, SimulatedUser author) {
    this.server = server;
    this.admin = admin;
    this.author = author;
    permanentRoom = admin.createRoom("Permanent", author);
    expiringRoom = admin.createRoom("Expiring", author);
    heldRoom = admin.createRoom("Held", author);
    admin.call("PATCH", "/admin/settings", Map.of("retention_days", RETENTION_DAYS));
    admin.call("PUT", "/rooms/" + permanentRoom + "/retention", Map.of("retention_days", 0));
    hold =
        admin
            .call("POST", "/admin/holds", Map.of("room_id", heldRoom, "reason", "Audit"))
            .text("hold_id");
  }

  String permanentRoom() {
    return permanentRoom;
  }

  void write() {
    for (String room : List.of(permanentRoom, expiringRoom, heldRoom)) {
      String text = "Diary entry %d.".formatted(entries.size());
      String file = author.upload(room, text);
      JsonNode message = author.send(room, Map.of("content", text, "file_ids", List.of(file)));
      entries.add(new Entry(server.day(), room, SimulatedUser.path(message), text, file));
    }
  }

  void verifySearch() {
    List<String> kept = entries.stream().filter(this::isKept).map(Entry::text).toList();
    server.runJobsUntil(
        () -> {
          server.run("search-index-maintenance");
          server.run("search-indexing");
          assertThat(search())
              .as("search results on day %d", server.day())
              .containsExactlyInAnyOrderElementsOf(kept);
        });
  }

  void verify() throws IOException {
    verifySearch();
    Map<String, String> held = downloadHold();
    for (Entry entry : entries) {
      JsonNode message = author.get(entry.path());
      Response file = server.api().get("/files/" + entry.file(), author.token());
      if (isKept(entry)) {
        assertThat(message.get("content").asText()).isEqualTo(entry.text());
        assertThat(file.bytes()).asString(UTF_8).isEqualTo(entry.text());
      } else {
        assertThat(message.get("message_type").asText()).as("%s", entry).isEqualTo("deleted");
        assertThat(file.status()).as("%s", entry).isEqualTo(404);
      }
      if (entry.room().equals(heldRoom)) {
        assertThat(held.get(isKept(entry) ? "messages.json" : "earlier.json"))
            .contains(entry.text());
        assertThat(held).as("held files").containsValue(entry.text());
      }
    }
  }

  private boolean isKept(Entry entry) {
    return entry.room().equals(permanentRoom) || server.day() - entry.day() < RETENTION_DAYS;
  }

  private List<String> search() {
    return author.get("/search?q=diary&limit=200").findValuesAsText("content");
  }

  private Map<String, String> downloadHold() throws IOException {
    byte[] archive = admin.call("GET", "/admin/holds/" + hold + "/archive").bytes();
    Map<String, String> files = new HashMap<>();
    try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(archive))) {
      for (ZipEntry file = zip.getNextEntry(); file != null; file = zip.getNextEntry()) {
        files.put(file.getName(), new String(zip.readAllBytes(), UTF_8));
      }
    }
    return files;
  }
}
