package io.kodama.releases;

import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import javax.imageio.ImageIO;

/**
 * The part of a {@link ReleaseScenario} with message changes, threads, files, profiles and legal
 * holds.
 */
record ContentScenario(ReleaseScenario scene) {

  void run() throws IOException {
    String room = scene.room("sakura", "group", "Design", "Ren.Ito", "hana", "ken");
    scene.store("room", room);
    profiles();
    changes(room);
    threads(room);
    files(room);
    retention();
  }

  private void profiles() throws IOException {
    scene.call(
        "hana",
        "PATCH",
        "/users/me",
        Map.of(
            "reading",
            "はな",
            "status",
            Map.of(
                "emoji",
                "🌴",
                "text",
                "休暇中",
                "until",
                Instant.now().plus(Duration.ofDays(1)).toString()),
            "working_hours",
            Map.of(
                "days",
                List.of(1, 2, 3),
                "from",
                "09:00",
                "to",
                "17:30",
                "time_zone",
                "Asia/Tokyo")));
    String picture = scene.upload("hana", "PUT", "/users/me/picture", png(64)).text("picture_url");
    scene.view("ken", PlainApiClient.path(picture), PlainApiClient.path(picture) + "?size=small");
    scene.view("ken", "/users/" + scene.id("hana"));
    String emoji = scene.upload("sakura", "PUT", "/emoji/blossom", png(32)).text("url");
    scene.view("ken", "/emoji", PlainApiClient.path(emoji));
    scene.call(
        "hana",
        "PUT",
        "/users/me/notifications",
        Map.of(
            "level",
            "all",
            "quiet_hours",
            Map.of("from", "23:00", "to", "06:00", "time_zone", "UTC", "days", List.of(6, 7))));
  }

  private void changes(String room) {
    String edited = scene.post("Ren.Ito", room, Map.of("content", "first draft for @hana"));
    scene.call("Ren.Ito", "PATCH", edited, Map.of("content", "final blueprint for @ken"));
    scene.call("hana", "DELETE", scene.post("hana", room, Map.of("content", "a mistake")), null);
    for (String user : List.of("sakura", "hana", "ken")) {
      scene.call(user, "PUT", edited + "/reactions/%F0%9F%91%8D", null);
    }
    scene.call("ken", "DELETE", edited + "/reactions/%F0%9F%91%8D", null);
    scene.call("ken", "PUT", edited + "/reactions/:blossom:", null);
    scene.call("sakura", "PUT", edited + "/pin", null);
    scene.call("hana", "PUT", "/saved/" + scene.get("hana", edited).text("message_id"), null);
    scene.post(
        "sakura",
        room,
        Map.of("content", "@hana agreed?", "quote_seq", ReleaseScenario.seq(edited)));
    scene.post("sakura", room, Map.of("content", "no hurry", "quiet", true));
    scene.view("hana", edited + "/reactions", "/saved", "/mentions");
    scene.view("ken", "/mentions");
  }

  private void threads(String room) {
    String root = scene.post("sakura", room, Map.of("content", "Where do we meet?"));
    long thread = ReleaseScenario.seq(root);
    scene.call("ken", "PUT", root + "/follow", null);
    String reply = scene.post("hana", room, Map.of("content", "上野", "thread_seq", thread));
    scene.post("Ren.Ito", room, Map.of("content", "Yes", "thread_seq", thread, "in_room", true));
    scene.call("ken", "POST", root + "/thread/read", Map.of("seq", ReleaseScenario.seq(reply)));
    scene.call("hana", "DELETE", root + "/follow", null);
    scene.call("ken", "POST", "/rooms/" + room + "/read", Map.of("seq", thread));
    scene.call("ken", "POST", "/rooms/" + room + "/unread", Map.of("seq", 3));
    scene.call("sakura", "PATCH", "/rooms/" + room, Map.of("events_from", "admins"));
    scene.view("ken", "/threads", "/rooms/" + room + "/messages?thread_seq=" + thread);
    scene.view("hana", "/threads");
  }

  private void files(String room) throws IOException {
    String image = file(room, "%E6%A1%9C.png", png(900));
    String notes = file(room, "notes.txt", "議事録\n".getBytes(StandardCharsets.UTF_8));
    String removed = file(room, "wrong.txt", new byte[] {0, 1, 2, (byte) 255});
    String message = scene.post("hana", room, Map.of("file_ids", List.of(image, notes)));
    scene.call("hana", "DELETE", "/files/" + removed, null);
    scene.view("ken", "/files/" + image, "/files/" + notes, "/files/" + removed);
    scene
        .get("hana", message)
        .requireSuccess()
        .at("/files/0/preview")
        .forEach(width -> scene.view("ken", "/files/" + image + "?preview=" + width));
    scene.view("hana", "/users/me/files");
    scene.view("sakura", "/admin/files");

    // Six of eleven bytes have arrived.
    String name = Base64.getEncoder().encodeToString("half.txt".getBytes(StandardCharsets.UTF_8));
    PlainApiClient.Response upload =
        scene
            .calls()
            .send(
                "POST",
                "/rooms/" + room + "/uploads",
                scene.token("hana"),
                "hello ".getBytes(StandardCharsets.UTF_8),
                Map.of(
                    "Tus-Resumable", "1.0.0",
                    "Upload-Length", "11",
                    "Upload-Metadata", "filename " + name,
                    "Content-Type", "application/offset+octet-stream"));
    upload.requireSuccess();
    scene.store(
        "upload", PlainApiClient.path(upload.headers().firstValue("Location").orElseThrow()));
  }

  private String file(String room, String name, byte[] bytes) {
    String path = "/rooms/" + room + "/files?name=" + name;
    return scene.upload("hana", "POST", path, bytes).text("file_id");
  }

  /** The retention period is the longest possible, so that nothing in the archive expires. */
  private void retention() {
    String room = scene.room("sakura", "group", "Legal", "hana");
    scene.call("sakura", "PUT", "/rooms/" + room + "/retention", Map.of("retention_days", 36500));
    String hold =
        scene.admin("POST", "/holds", Map.of("room_id", room, "reason", "Case 1")).text("hold_id");
    String file = file(room, "contract.txt", "signed".getBytes(StandardCharsets.UTF_8));
    String message =
        scene.post("hana", room, Map.of("content", "original wording", "file_ids", List.of(file)));
    scene.call("hana", "PATCH", message, Map.of("content", "later wording"));
    scene.call("sakura", "PUT", message + "/reactions/ok", null);
    scene.call("sakura", "DELETE", message + "/reactions/ok", null);
    scene.call("hana", "DELETE", message, null);
    scene.store("hold", hold);
    String deleted = scene.room("sakura", "group", "Evidence", "hana");
    scene.admin("POST", "/holds", Map.of("room_id", deleted, "reason", "Case 4"));
    scene.call("sakura", "DELETE", "/rooms/" + deleted, null);
    Map<String, ?> released = Map.of("user_id", scene.id("ken"), "reason", "Case 2");
    scene.admin(
        "DELETE", "/holds/" + scene.admin("POST", "/holds", released).text("hold_id"), null);
    scene.view("sakura", "/admin/holds");

    String archived = scene.room("hana", "channel", "last year");
    scene.post("hana", archived, Map.of("content", "That was all."));
    scene.call("hana", "PATCH", "/rooms/" + archived, Map.of("archived", true));
  }

  /** Returns a square image in four colors. */
  static byte[] png(int size) throws IOException {
    BufferedImage image = new BufferedImage(size, size, BufferedImage.TYPE_INT_RGB);
    for (int x = 0; x < size; x++) {
      for (int y = 0; y < size; y++) {
        image.setRGB(x, y, (x < size / 2 ? 0xff0000 : 0) | (y < size / 2 ? 0x0080ff : 0));
      }
    }
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    ImageIO.write(image, "png", bytes);
    return bytes.toByteArray();
  }
}
