package io.kodama.releases;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;

/**
 * The part of a {@link ReleaseScenario} with blocks, bans, reports, sending rules and paused
 * outgoing webhooks.
 */
record ModerationScenario(ReleaseScenario scene, ExternalServices services) {

  void run() {
    String room = scene.room("sakura", "channel", "town square", "hana", "ken", "Ren.Ito");
    scene.store("slow room", room);
    scene.call("sakura", "PATCH", "/rooms/" + room, Map.of("slow_mode_s", 3600));
    reports(scene.post("ken", room, Map.of("content", "Buy now!")));
    String bans = "/rooms/" + room + "/bans";
    scene.call(
        "sakura", "PUT", bans + "/" + scene.id("Ren.Ito"), Map.of("until", "2099-01-01T00:00:00Z"));
    scene.view("sakura", bans);

    scene.store("blocked room", scene.room("Ren.Ito", "direct", null, "ken"));
    scene.call("Ren.Ito", "PUT", "/blocks/" + scene.id("ken"), null);
    scene.call("Ren.Ito", "PUT", "/blocks/" + scene.id("hana"), null);
    scene.call("Ren.Ito", "DELETE", "/blocks/" + scene.id("hana"), null);
    scene.view("Ren.Ito", "/blocks");
    scene.admin("PATCH", "/settings", Map.of("blocked_words", List.of("jackpot", "禁句")));

    String announcements = scene.room("sakura", "channel", "announcements", "hana");
    scene.store("announcement room", announcements);
    scene.call("sakura", "PATCH", "/rooms/" + announcements, Map.of("posts_from", "admins"));
    String notifications = "/rooms/" + announcements + "/notifications";
    scene.call(
        "hana",
        "PUT",
        notifications,
        Map.of("level", "none", "muted_until", "2099-01-01T00:00:00Z"));
    scene.call("hana", "PUT", notifications, Map.of("level", "all"));
    pausedWebhooks("/rooms/" + announcements);
  }

  private void reports(String message) {
    scene.call("hana", "POST", message + "/report", Map.of("reason", "Spam"));
    String closed =
        scene
            .call("Ren.Ito", "POST", message + "/report", Map.of("reason", "広告"))
            .text("report_id");
    scene.admin("PATCH", "/reports/" + closed, Map.of("state", "closed"));

    String room = scene.room("sakura", "group", "Short-lived", "ken");
    scene.call("sakura", "PUT", "/rooms/" + room + "/retention", Map.of("retention_days", 36_500));
    scene.call(
        "sakura",
        "POST",
        scene.post("ken", room, Map.of("content", "An insult")) + "/report",
        Map.of("reason", "Rude"));
    scene.call("sakura", "DELETE", "/rooms/" + room, null);
    scene.view("sakura", "/admin/reports?state=open", "/admin/reports?state=closed");
  }

  /** Two webhooks pause because their owner is demoted, and one of them is confirmed again. */
  private void pausedWebhooks(String room) {
    String owner = room + "/members/" + scene.id("hana");
    String webhooks = room + "/outgoing-webhooks";
    scene.call("sakura", "PUT", owner, Map.of("role", "admin"));
    scene.call("hana", "POST", webhooks, Map.of("url", services.receiver("/paused")));
    String resumed =
        scene
            .call("hana", "POST", webhooks, Map.of("url", services.receiver("/resumed")))
            .text("listener_id");
    scene.call("sakura", "PUT", owner, Map.of("role", "member"));
    scene.call("sakura", "POST", webhooks + "/" + resumed + "/confirm", null);
    scene.view("sakura", webhooks);
  }

  static void verify(UpgradedServer server) {
    String slow = server.stored("slow room");
    assertThat(server.send("ken", slow, "Again").status()).isEqualTo(429);
    assertThat(server.send("hana", slow, "A jackpot").code()).isEqualTo("blocked_word");
    assertThat(server.call("Ren.Ito", "POST", "/rooms/" + slow + "/join", null).code())
        .isEqualTo("banned");
    assertThat(server.send("ken", server.stored("blocked room"), "Hello").status()).isEqualTo(403);
    assertThat(server.send("hana", server.stored("announcement room"), "Hello").status())
        .isEqualTo(403);
  }
}
