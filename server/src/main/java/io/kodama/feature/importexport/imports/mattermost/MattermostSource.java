package io.kodama.feature.importexport.imports.mattermost;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.core.store.ProfileDetails;
import io.kodama.core.store.ProfileField;
import io.kodama.feature.importexport.imports.ImportBundle;
import io.kodama.feature.importexport.imports.ImportReport.Kind;
import io.kodama.feature.importexport.imports.ImportSource;
import io.kodama.feature.importexport.imports.SkipReason;
import io.kodama.feature.importexport.imports.SourceFile;
import io.kodama.feature.importexport.imports.SourceMessage;
import io.kodama.feature.importexport.imports.SourceMessage.SourceReaction;
import io.kodama.feature.importexport.imports.SourceUser;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads a Mattermost bulk export: one JSON line per team, channel, user and post, in any order. */
public final class MattermostSource implements ImportSource {

  private static final Pattern RECORD =
      Pattern.compile(
          "\"type\"\\s*:\\s*\"(version|team|channel|user|bot|post|direct_channel|direct_post|emoji)\"");

  /**
   * The start of the kana, Han and Hangul ranges. Names in these scripts put the family name first.
   */
  private static final int FIRST_KANA = 0x3040;

  private final ImportBundle bundle;
  private final MattermostChannels channels = new MattermostChannels();

  public MattermostSource(ImportBundle bundle) {
    this.bundle = bundle;
  }

  /** Returns true if a line is a record of a Mattermost export. */
  public static boolean isRecord(String line) {
    return line.stripLeading().startsWith("{") && RECORD.matcher(line).find();
  }

  @Override
  public String name() {
    return "mattermost";
  }

  @Override
  public void read(Sink sink) throws IOException {
    bundle.readRecords(sink, (record, place) -> readRecord(record, place, sink));
    channels.emitRooms(sink);
  }

  private void readRecord(JsonNode record, String place, Sink sink) throws IOException {
    String type = record.path("type").asText("");
    JsonNode value = record.path(type);
    switch (value.isObject() || type.equals("version") ? type : "") {
      case "version" -> {}
      case "role", "scheme" ->
          sink.skipped(Kind.OTHER, SkipReason.UNSUPPORTED, place + " (" + type + ")");
      case "team" -> channels.addTeam(value);
      case "channel" -> channels.add(value);
      case "direct_channel" -> channels.addDirect(value);
      case "user" -> {
        sink.user(user(value));
        channels.addMember(value);
        reportSkipped(value, sink);
      }
      case "bot" ->
          sink.user(
              person(value, value.path("display_name").asText(""), null)
                  .withType(SourceUser.Type.BOT));
      case "emoji" ->
          sink.emoji(file(value.path("name").asText(""), value.path("image").asText("")));
      case "post" -> readThread(MattermostChannels.id(value), value, place, sink);
      case "direct_post" -> readThread(channels.addDirect(value), value, place, sink);
      default -> sink.skipped(Kind.OTHER, SkipReason.UNKNOWN_TYPE, place);
    }
  }

  private static void reportSkipped(JsonNode user, Sink sink) {
    String username = user.path("username").asText("");
    if (MattermostUsers.hasRole(user, "system_admin")) {
      sink.skipped(Kind.OTHER, SkipReason.NOT_IMPORTED, "the administrator role of " + username);
    }
    if (!user.path("profile_image").asText("").isEmpty()) {
      sink.skipped(Kind.OTHER, SkipReason.NOT_IMPORTED, "the profile picture of " + username);
    }
  }

  private static SourceUser user(JsonNode user) {
    String first = user.path("first_name").asText("");
    String last = user.path("last_name").asText("");
    boolean isEastern = (first + last).codePoints().anyMatch(codePoint -> codePoint >= FIRST_KANA);
    String full = isEastern ? last + " " + first : first + " " + last;
    String email = user.path("email").asText("");
    boolean isNone = email.isEmpty() || email.endsWith(".invalid");
    String name = full.isBlank() ? user.path("nickname").asText("") : full;
    return person(user, name.strip(), isNone ? null : email)
        .withDetails(
            ProfileDetails.collect(
                field -> field == ProfileField.JOB_TITLE ? user.path("position").asText("") : ""))
        .withType(
            MattermostUsers.hasRole(user, "system_guest")
                ? SourceUser.Type.GUEST
                : SourceUser.Type.MEMBER);
  }

  /** A post names its author by username. */
  @Override
  public SourceUser unlistedAuthor(String id) {
    String username = id.substring(MattermostUsers.id("").length());
    return username.isEmpty()
        ? SourceUser.unknown(id)
        : new SourceUser(id, username, username, null, false);
  }

  private static SourceUser person(JsonNode user, String name, @Nullable String email) {
    String username = user.path("username").asText("");
    return new SourceUser(
        MattermostUsers.id(username),
        username,
        name.isBlank() ? username : name,
        email,
        user.path("delete_at").asLong() == 0);
  }

  /** Reads a post and then its replies. */
  private void readThread(String room, JsonNode post, String place, Sink sink) throws IOException {
    long time = post.path("create_at").asLong();
    String root = time + "/" + post.path("user").asText("");
    readRecord(room, post, time, null, place, sink);
    int number = 1;
    for (JsonNode reply : post.path("replies")) {
      long order = Math.max(time, reply.path("create_at").asLong());
      readRecord(room, reply, order, root, place + ", reply " + number++, sink);
    }
  }

  private void readRecord(
      String room, JsonNode post, long order, @Nullable String root, String place, Sink sink)
      throws IOException {
    long time = post.path("create_at").asLong();
    String user = post.path("user").asText("");
    String text = MattermostText.of(post);
    List<SourceFile> files = files(post);
    if (post.path("type").asText("").startsWith("system_")) {
      sink.skipped(SkipReason.SYSTEM, place);
    } else if (post.path("delete_at").asLong() > 0) {
      sink.skipped(SkipReason.DELETED, place);
    } else if (time <= 0) {
      sink.skipped(SkipReason.NO_TIME, place);
    } else if (text.isBlank() && files.isEmpty()) {
      sink.skipped(SkipReason.EMPTY, place);
    } else {
      sink.message(
          new SourceMessage(
              room,
              author(post, sink),
              time,
              order,
              time + "/" + user,
              root,
              false,
              text,
              post.path("edit_at").asLong(),
              post.path("is_pinned").asBoolean(),
              reactions(post),
              files));
    }
  }

  /** Mattermost stores the posts of a webhook under the user who created the webhook. */
  private static String author(JsonNode post, Sink sink) {
    JsonNode props = post.path("props");
    String displayName = props.path("override_username").asText("").strip();
    boolean isBotItself = displayName.isEmpty() && props.path("from_bot").asBoolean();
    if (!props.path("from_webhook").asBoolean() || isBotItself) {
      return MattermostUsers.id(post.path("user").asText(""));
    }
    String name = displayName.isEmpty() ? "webhook" : displayName;
    String id = MattermostUsers.id("webhook/" + name);
    sink.user(new SourceUser(id, name, name, null).withType(SourceUser.Type.BOT));
    return id;
  }

  private static List<SourceReaction> reactions(JsonNode post) {
    List<SourceReaction> reactions = new ArrayList<>();
    for (JsonNode reaction : post.path("reactions")) {
      reactions.add(
          new SourceReaction(
              reaction.path("emoji_name").asText(""),
              MattermostUsers.id(reaction.path("user").asText(""))));
    }
    return reactions;
  }

  private List<SourceFile> files(JsonNode post) {
    List<SourceFile> files = new ArrayList<>();
    for (JsonNode attachment : post.path("attachments")) {
      String path = attachment.path("path").asText("");
      files.add(file(path.substring(path.lastIndexOf('/') + 1), path));
    }
    return files;
  }

  private SourceFile file(String name, String path) {
    return new SourceFile(name, bundle.find(path).orElse(null), null);
  }

  @Override
  public Optional<InputStream> open(String path) throws IOException {
    return Optional.of(bundle.open(path));
  }

  @Override
  public void close() throws IOException {
    bundle.close();
  }
}
