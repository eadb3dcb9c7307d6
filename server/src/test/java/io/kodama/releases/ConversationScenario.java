package io.kodama.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.platform.document.TestDocuments;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import javax.sound.sampled.AudioFileFormat;
import javax.sound.sampled.AudioFormat;
import javax.sound.sampled.AudioInputStream;
import javax.sound.sampled.AudioSystem;

/**
 * The part of a {@link ReleaseScenario} with a group message with equal rights, a voice message,
 * the extracted text of a document, and the texts that a legal hold keeps.
 */
record ConversationScenario(ReleaseScenario scene, ArchiveDatabase database) {

  private static final String ROOM = "group message";
  private static final String HOLD = "hold with texts";

  void run() throws IOException {
    Map<String, ?> group =
        Map.of(
            "room_type",
            "group",
            "member_ids",
            List.of(scene.id("ken"), scene.id("helper")),
            "equal_rights",
            true);
    String room = scene.call("hana", "POST", "/rooms", group).text("room_id");
    scene.addRoom(room);
    scene.store(ROOM, room);
    attach(room, "voice-message-20260501-120000.wav", silence());
    String document = attach(room, "plan.pdf", TestDocuments.pdf("Contents", "Prune the wisteria"));
    database.awaitRow("file_texts WHERE file_id = " + document);
    heldTexts();
  }

  private String attach(String room, String name, byte[] bytes) {
    String file =
        scene
            .upload("hana", "POST", "/rooms/" + room + "/files?name=" + name, bytes)
            .text("file_id");
    scene.post("hana", room, Map.of("file_ids", List.of(file)));
    scene.view("ken", "/files/" + file);
    return file;
  }

  /** Returns half a second of audio. */
  private static byte[] silence() throws IOException {
    byte[] samples = new byte[4000];
    AudioFormat format = new AudioFormat(8000, 8, 1, true, false);
    ByteArrayOutputStream wav = new ByteArrayOutputStream();
    try (var audio =
        new AudioInputStream(new ByteArrayInputStream(samples), format, samples.length)) {
      AudioSystem.write(audio, AudioFileFormat.Type.WAVE, wav);
    }
    return wav.toByteArray();
  }

  private void heldTexts() {
    String room = scene.room("ken", "group", "Former name");
    Map<String, ?> hold = Map.of("room_id", room, "reason", "Case 5");
    scene.store(HOLD, scene.admin("POST", "/holds", hold).text("hold_id"));
    scene.call("ken", "PATCH", "/rooms/" + room, Map.of("name", "Current name"));
    String scheduled =
        MessagingScenario.schedule(scene, "ken", room, Map.of("content", "Never sent"));
    scene.call("ken", "DELETE", scheduled, null);
  }

  static void verify(UpgradedServer server) throws IOException {
    String room = "/rooms/" + server.stored(ROOM);
    assertThat(server.call("hana", "DELETE", room, null).status())
        .as("the creator of a group message is not its owner")
        .isEqualTo(403);
    await()
        .atMost(ExternalServices.TIMEOUT)
        .until(
            () ->
                server
                        .get("ken", "/search?q=wisteria&close=true")
                        .at("/close_matches/0/file_matches/0/page")
                        .asInt()
                    == 2);
    assertThat(holdEntry(server, "rooms.json")).contains("Former name", "Current name");
    assertThat(holdEntry(server, "scheduled.json")).contains("Never sent");
  }

  private static String holdEntry(UpgradedServer server, String name) throws IOException {
    String path = "/admin/holds/" + server.stored(HOLD) + "/archive";
    byte[] archive = server.call("sakura", "GET", path, null).bytes();
    try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(archive))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        if (entry.getName().equals(name)) {
          return new String(zip.readAllBytes(), StandardCharsets.UTF_8);
        }
      }
    }
    throw new AssertionError("The archive of the hold has no " + name);
  }
}
