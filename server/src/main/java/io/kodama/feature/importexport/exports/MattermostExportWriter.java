package io.kodama.feature.importexport.exports;

import static io.kodama.feature.importexport.exports.JsonLinesWriter.epochMillis;

import io.kodama.core.store.RoomStore.Member;
import io.kodama.feature.emoji.CustomEmojiStore.Emoji;
import io.kodama.feature.importexport.exports.ExportOmissions.Reason;
import io.kodama.feature.importexport.exports.ExportStore.Account;
import io.kodama.model.Attachment;
import io.kodama.model.CodePoints;
import io.kodama.model.Mention;
import io.kodama.model.Message;
import io.kodama.model.Role;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import io.kodama.platform.runtime.ScratchFile;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.StreamSupport;

/**
 * Writes Mattermost's bulk import format, in which every entity precedes its references. A name
 * that Mattermost does not accept is kept as a display name next to a valid one.
 */
final class MattermostExportWriter implements ExportWriter {

  /** The directory of attachments. Mattermost puts it in front of every path in the manifest. */
  static final String DATA_DIRECTORY = "data/";

  private static final String TEAM = "kodama";
  private static final int MAX_NAME_LENGTH = 64;

  /** In code points. */
  private static final int MAX_POST_LENGTH = 16_383;

  private final ExportArchive archive;
  private final ExportedUsers exportedUsers;
  private final String team;
  private final ExportOmissions omissions;
  private final List<Map<String, Object>> channels = new ArrayList<>();
  private final Map<UserId, Map<RoomId, Role>> channelsOf = new HashMap<>();
  private final Function<UserId, List<RoomId>> loadFavorites;
  private final Map<UserId, List<RoomId>> favorites = new HashMap<>();
  private final Set<String> emails = new HashSet<>();

  /** Posts are buffered here until all their authors are known. */
  private final FileChannel scratch = ScratchFile.open();

  private final JsonLinesWriter posts = new JsonLinesWriter(Channels.newOutputStream(scratch));
  private Map<String, Object> destination = Map.of();

  MattermostExportWriter(
      ExportArchive archive,
      ExportedUsers exportedUsers,
      String team,
      ExportOmissions omissions,
      Function<UserId, List<RoomId>> loadFavorites)
      throws IOException {
    this.archive = archive;
    this.exportedUsers = exportedUsers;
    this.team = team;
    this.omissions = omissions;
    this.loadFavorites = loadFavorites;
  }

  @Override
  public boolean isNested() {
    return true;
  }

  private boolean isFavorite(UserId user, RoomId room) {
    return favorites.computeIfAbsent(user, loadFavorites).contains(room);
  }

  private static String channelName(RoomId room) {
    return "room-" + Long.toString(room.value(), 36);
  }

  /** Mattermost's group messages have three to eight members, and cannot be archived. */
  private static boolean isDirectChannel(Room room, int members) {
    return room.isGroupMessage()
        ? members >= 3 && members <= 8 && !room.archived()
        : room.type() == RoomType.DIRECT && members == 2;
  }

  private String username(UserId user) {
    return MattermostNameRules.username(exportedUsers.get(user));
  }

  @Override
  public void startRoom(Room room, List<Member> members) throws IOException {
    if (isDirectChannel(room, members.size())) {
      destination =
          Map.of("channel_members", members.stream().map(one -> username(one.userId())).toList());
      Map<String, Object> direct = new LinkedHashMap<>();
      direct.put("members", destination.get("channel_members"));
      if (!room.topic().isEmpty()) {
        direct.put("header", room.topic());
      }
      List<String> favoritedBy =
          members.stream()
              .map(Member::userId)
              .filter(user -> isFavorite(user, room.roomId()))
              .map(this::username)
              .toList();
      if (!favoritedBy.isEmpty()) {
        direct.put("favorited_by", favoritedBy);
      }
      posts.write("direct_channel", direct);
      return;
    }
    String name = channelName(room.roomId());
    destination = Map.of("team", TEAM, "channel", name);
    String displayName =
        room.name() == null
            ? String.join(", ", members.stream().limit(5).map(Member::displayName).toList())
            : room.name();
    Map<String, Object> line = new LinkedHashMap<>();
    line.put("team", TEAM);
    line.put("name", name);
    line.put(
        "display_name",
        CodePoints.truncate(displayName.isBlank() ? name : displayName, MAX_NAME_LENGTH));
    line.put("type", room.type() == RoomType.CHANNEL ? "O" : "P");
    line.put("header", room.topic());
    if (room.archived()) {
      line.put("deleted_at", room.createdAt().toEpochMilli());
    }
    channels.add(line);
    for (Member member : members) {
      channelsOf
          .computeIfAbsent(member.userId(), any -> new LinkedHashMap<>())
          .put(room.roomId(), member.role());
    }
  }

  @Override
  public void writeMessage(ExportedMessage exported) throws IOException {
    Map<String, Object> post = new LinkedHashMap<>(destination);
    post.putAll(toPost(exported));
    Iterable<Map<String, Object>> replies =
        () ->
            StreamSupport.stream(exported.replies().spliterator(), false)
                .map(this::toPost)
                .iterator();
    post.put("replies", replies);
    posts.write(destination.containsKey("team") ? "post" : "direct_post", post);
  }

  private Map<String, Object> toPost(ExportedMessage exported) {
    Message message = exported.message();
    Map<String, Object> post = new LinkedHashMap<>();
    post.put("user", username(message.userId()));
    post.put("message", text(exported));
    post.put("create_at", message.timestamp().toEpochMilli());
    post.put("edit_at", epochMillis(message.revision().editedAt()));
    post.put("is_pinned", message.revision().pinnedAt() != null);
    post.put("reactions", reactions(exported));
    List<Map<String, Object>> files = new ArrayList<>();
    try {
      for (Attachment file : message.allFiles()) {
        archive
            .scheduleAttachment(file)
            .ifPresent(path -> files.add(Map.of("path", relative(path))));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    post.put("attachments", files);
    return post;
  }

  private static String relative(String path) {
    return path.substring(DATA_DIRECTORY.length());
  }

  /**
   * Returns the text with each mention spelled as the user's name in Mattermost, followed by the
   * extras.
   */
  private String text(ExportedMessage exported) {
    Message message = exported.message();
    String content =
        message.messageType().equals(Message.FILE_TYPE)
            ? ""
            : message.extras().ownText(message.content());
    int[] points = content.codePoints().toArray();
    StringBuilder text = new StringBuilder();
    int from = 0;
    for (Mention mention : message.mentions()) {
      UserId user = mention.userId();
      if (user != null && mention.from() >= from && mention.to() <= points.length) {
        text.append(new String(points, from, mention.from() - from));
        text.append('@').append(username(user));
        from = mention.to();
      }
    }
    text.append(new String(points, from, points.length - from));
    for (ExtrasBlock block : ExtrasBlock.of(exported, exportedUsers)) {
      text.append(text.isEmpty() ? "" : "\n\n").append(block.toMarkdown());
    }
    String whole = text.toString();
    String truncated = CodePoints.truncate(whole, MAX_POST_LENGTH);
    if (truncated.length() < whole.length()) {
      omissions.add(Reason.TRUNCATED, "message " + message.seq() + " in room " + message.roomId());
    }
    return truncated;
  }

  private List<Map<String, Object>> reactions(ExportedMessage exported) {
    long time = exported.message().timestamp().toEpochMilli();
    List<Map<String, Object>> reactions = new ArrayList<>();
    for (Map.Entry<String, List<UserId>> reaction : exported.record().reactors().entrySet()) {
      String name = MattermostNameRules.reaction(reaction.getKey()).orElse(null);
      for (UserId user : reaction.getValue()) {
        if (name == null) {
          omissions.add(Reason.REACTION, reaction.getKey());
        } else {
          reactions.add(Map.of("user", username(user), "emoji_name", name, "create_at", time));
        }
      }
    }
    return reactions;
  }

  @Override
  public void writeEmoji(Emoji emoji) throws IOException {
    String name = emoji.name().text();
    if (!MattermostNameRules.isCustomEmoji(name)) {
      omissions.add(Reason.EMOJI, name);
      return;
    }
    Optional<String> path = archive.scheduleEmoji(emoji);
    if (path.isPresent()) {
      posts.write("emoji", Map.of("name", name, "image", relative(path.get())));
    }
  }

  @Override
  public void finish() throws IOException {
    OutputStream manifest = archive.startEntry("import.jsonl");
    JsonLinesWriter head = new JsonLinesWriter(manifest);
    head.write("version", 1);
    head.write(
        "team",
        Map.of(
            "name", TEAM, "display_name", CodePoints.truncate(team, MAX_NAME_LENGTH), "type", "I"));
    for (Map<String, Object> channel : channels) {
      head.write("channel", channel);
    }
    for (Account account : exportedUsers.all()) {
      head.write("user", user(account));
    }
    head.flush();
    posts.flush();
    Channels.newInputStream(scratch.position(0)).transferTo(manifest);
  }

  @Override
  public void close() throws IOException {
    scratch.close();
  }

  private Map<String, Object> user(Account account) {
    String username = username(account.userId());
    if (!account.username().isEmpty() && !account.username().equalsIgnoreCase(username)) {
      omissions.add(Reason.USERNAME, account.username() + " is now " + username);
    }
    // Mattermost requires a guest to have the guest role in the system, the team and every channel.
    boolean isGuest = account.access().guest();
    List<Map<String, Object>> memberships = new ArrayList<>();
    channelsOf
        .getOrDefault(account.userId(), Map.of())
        .forEach(
            (room, role) -> {
              String roles = role == Role.MEMBER ? "channel_user" : "channel_user channel_admin";
              Map<String, Object> membership = new LinkedHashMap<>();
              membership.put("name", channelName(room));
              membership.put("roles", isGuest ? "channel_guest" : roles);
              if (isFavorite(account.userId(), room)) {
                membership.put("favorite", true);
              }
              memberships.add(membership);
            });
    Map<String, Object> user = new LinkedHashMap<>();
    user.put("username", username);
    user.put("email", email(account, username));
    user.put("nickname", account.displayName());
    user.put("first_name", "");
    user.put("last_name", "");
    // Mattermost's validator treats an empty channel list as all-guest, and then rejects an
    // explicit system_user, which is the default. Omitting the list crashes the validator.
    if (isGuest || !memberships.isEmpty()) {
      user.put("roles", isGuest ? "system_guest" : "system_user");
    }
    String teamRole = isGuest ? "team_guest" : "team_user";
    user.put("teams", List.of(Map.of("name", TEAM, "roles", teamRole, "channels", memberships)));
    if (!account.active()) {
      user.put("delete_at", 1);
    }
    return user;
  }

  /** Mattermost requires a valid, unique address for every user. */
  private String email(Account account, String username) {
    Optional<String> own =
        Optional.ofNullable(account.email())
            .flatMap(MattermostNameRules::email)
            .filter(emails::add);
    if (own.isEmpty() && account.email() != null) {
      omissions.add(Reason.EMAIL, username);
    }
    return own.orElse("user-" + Long.toString(account.userId().value(), 36) + "@kodama.invalid");
  }
}
