package io.kodama.schema;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import io.kodama.SharedRows;
import io.kodama.feature.attachments.TestVoiceMessages;
import io.kodama.feature.attachments.Transcript;
import io.kodama.feature.attachments.TranscriptStore;
import io.kodama.model.FileId;
import io.kodama.releases.ExternalServices;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import javax.imageio.ImageIO;

/**
 * Writes messages and a profile with a marker word in every text, and runs each feature's {@link
 * MarkerStep}. {@link ErasureIT} names each table that stays empty.
 */
public record MarkerScenario(
    ScenarioUser admin,
    ScenarioUser user,
    String room,
    String marker,
    ExternalServices services,
    Catalog catalog) {

  /** The configured API key of the server. */
  public static final String API_KEY = "the.key.of-the-erasure-test";

  private static final AtomicInteger WORDS = new AtomicInteger(1000);

  /** Returns the marker with a new number, so that one text cannot stand in for another. */
  public String word() {
    return marker + WORDS.incrementAndGet();
  }

  /** Sends messages with every property to the empty room, and returns their paths. */
  List<String> sendMessages() {
    String first =
        user.post(
            room,
            "'content':'@root %s draft','file_ids':['%s']",
            word(),
            user.uploadFile(room, word()));
    user.call("PATCH " + first, "{'content':'@root %s'}", word());
    user.call("PUT " + first + "/reactions/" + word());
    user.call(
        "PUT /saved/" + user.call("GET " + first).text("message_id"),
        "{'remind_at':'%s'}",
        tomorrow());
    admin.call("PUT " + first + "/pin");
    String poll = user.post(room, "'content':'Lunch?','poll':{'options':['%s','No']}", word());
    user.call("PUT " + poll + "/vote", "{'options':[0]}");
    String link =
        user.post(room, "'content':'%s?%s'", services.receiver(ExternalServices.PAGE), word());
    awaitRow("link_images WHERE room_id = " + room);
    String note = user.post(room, "'content':'# %s','note':true", word());
    user.call("PATCH " + note, "{'content':'# %s','rev':0}", word());
    return List.of(
        note,
        first,
        poll,
        link,
        user.post(room, "'content':'%s','thread_seq':1,'quote_seq':1,'confirm':true", word()),
        user.post(room, "'content':'Offer','data':{'item':'%s'}", word()),
        user.post(room, "'content':'FYI','forward':{'room_id':'%s','seq':1}", room),
        sendVoiceMessage());
  }

  private String sendVoiceMessage() {
    String upload = "POST /rooms/" + room + "/files?name=" + TestVoiceMessages.NAME;
    String file = user.upload(upload, TestVoiceMessages.wav()).text("file_id");
    String message = user.post(room, "'file_ids':['%s']", file);
    new TranscriptStore(catalog.database())
        .save(FileId.parse(file).orElseThrow(), new Transcript(word(), "whisper.example"));
    return message;
  }

  void leaveUnsentContent() {
    user.call(
        "POST /scheduled",
        "{'room_id':'%s','client_id':'%s','send_at':'%s','content':'%s','file_ids':['%s']}",
        room,
        UUID.randomUUID(),
        tomorrow(),
        word(),
        user.uploadFile(room, word()));
    user.uploadFile(room, word());
    user.startUpload(room, word(), 1);
  }

  /** Replaces the texts that have no history of their own. */
  void rewriteTexts() {
    admin.call("PATCH /rooms/" + room, "{'name':'%s','topic':'%s'}", word(), word());
    user.call("PATCH " + firstScheduledMessage(), "{'content':'%s'}", word());
    user.call("PATCH /users/me", "{'status':{'text':'%s'}}", word());
    admin.call("PATCH /admin/rooms/" + room, "{'data':{'order':'%s'}}", word());
    admin.call("PATCH /admin/users/" + user.id(), "{'data':{'plan':'%s'}}", word());
    catalog.execute("UPDATE agent_threads SET title = '" + word() + "'");
  }

  String firstScheduledMessage() {
    return "/scheduled/" + user.call("GET /scheduled").body().findPath("scheduled_id").asText();
  }

  void reportFirstMessage() {
    admin.call("POST /rooms/" + room + "/messages/1/report", "{'reason':'Spam'}");
  }

  /** Uses all other features, and creates one more marked account of each kind. */
  void useAccount() throws Exception {
    editProfile();
    takePart();
    for (MarkerStep step : SharedRows.implementations(MarkerStep.class).toList()) {
      step.run(this);
    }
  }

  private void editProfile() throws IOException {
    admin.call(
        "PATCH /admin/users/" + user.id(),
        "{'display_name':'Dr. %1$s','email':'%1$s@example.com'}",
        marker);
    user.call("PATCH /users/me", "{'reading':'%s','status':{'text':'%s'}}", marker, word());
    user.call(
        "PATCH /users/me",
        "{'job_title':'%s','department':'%s','phone':'%s'}",
        word(),
        word(),
        word());
    user.call(
        "PATCH /users/me",
        "{'job_title':'%s','department':'%s','phone':'%s'}",
        word(),
        word(),
        word());
    user.call("PATCH /users/me", "{'username':'was-%s'}", marker);
    user.call("PATCH /users/me", "{'username':'%s'}", marker);
    ByteArrayOutputStream png = new ByteArrayOutputStream();
    ImageIO.write(new BufferedImage(64, 64, BufferedImage.TYPE_INT_RGB), "png", png);
    user.upload("PUT /users/me/picture", png.toByteArray());
    user.call("PUT /sync", "{'device_id':'%s','cursors':{'%s':1}}", marker, room);
  }

  /** Treats the first thread as long and large, which would take 32 replies and 17 followers. */
  private void fillLargeThread() {
    catalog.execute("SELECT pack_replies(%s, 1)".formatted(room));
    catalog.execute("INSERT INTO large_threads VALUES (%s, 1, '{%s}')".formatted(room, user.id()));
  }

  private void takePart() {
    String other =
        admin.call("POST /rooms", "{'room_type':'channel','name':'Slow'}").text("room_id");
    // Archived, so that the scenario's later accounts do not join it.
    String welcome =
        admin.call("POST /rooms", "{'room_type':'channel','name':'Welcome'}").text("room_id");
    admin.call("PUT /admin/default-channels", "{'room_ids':['%s']}", welcome);
    admin.call("PATCH /rooms/" + welcome, "{'archived':true}");
    admin.call("PATCH /rooms/" + other, "{'slow_mode_s':60}");
    user.call(
        "POST /invites/"
            + admin.call("POST /invites", "{'room_ids':['%s']}", other).text("code")
            + "/accept");
    user.post(other, "'content':'%s'", word());
    fillLargeThread();
    String poll = admin.post(other, "'content':'Picnic?','poll':{'options':['Yes','No']}");
    user.call("PUT " + poll + "/vote", "{'options':[0]}");
    user.call("PUT " + poll + "/reactions/" + word());
    user.call("PUT " + poll + "/reactions/no" + marker);
    user.call("DELETE " + poll + "/reactions/no" + marker);
    user.call("POST " + poll + "/report", "{'reason':'%s'}", word());
    user.call(
        "PUT "
            + admin.post(other, "'content':'Why?','poll':{'options':['A','B'],'anonymous':true}")
            + "/vote",
        "{'options':[1]}");
    user.call("PUT " + admin.post(other, "'content':'Rules','confirm':true") + "/confirmation");
    admin.call("PUT /rooms/" + other + "/bans/" + user.id(), "{}");
    admin.call("PATCH /rooms/" + other, "{'name':'Renamed'}");
  }

  public void importAccount() {
    String file =
        """
        {"type":"version","version":1}
        {"type":"team","team":{"name":"a","display_name":"Alder"}}
        {"type":"user","user":{"username":"old-%1$s"}}
        {"type":"user","user":{"username":"yuzu"}}
        {"type":"direct_channel","direct_channel":{"members":["old-%1$s","yuzu"]}}
        {"type":"direct_post","direct_post":{"channel_members":["old-%1$s","yuzu"],"user":"old-%1$s","message":"%1$s","create_at":1777600000000}}
        """
            .formatted(marker);
    awaitRow(
        "import_runs WHERE state = 'done' AND run_id = "
            + admin
                .upload("POST /admin/imports?name=team.jsonl", file.getBytes(UTF_8))
                .text("import_id"));
  }

  public void execute(String sql) {
    catalog.execute(sql);
  }

  /** Waits until a table, with an optional {@code WHERE} clause, has a row. */
  public void awaitRow(String from) {
    await(from).until(() -> !catalog.rows("SELECT FROM " + from).isEmpty());
  }

  public static Instant tomorrow() {
    return Instant.now().plus(Duration.ofDays(1));
  }
}
