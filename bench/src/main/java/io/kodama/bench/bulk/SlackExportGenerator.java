package io.kodama.bench.bulk;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.bench.history.TextGenerator;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Writes a Slack export of public channels, with one file per channel and day. The same arguments
 * give the same export. Not thread-safe.
 *
 * <p>Channel sizes follow Zipf's law, so the largest of 200 has 17% of the messages. A quarter of
 * the messages are replies. As in the export of a workspace that is some years old, only the newest
 * messages have {@code blocks} and {@code user_profile}. A message takes about 340 bytes of JSON.
 */
public final class SlackExportGenerator {

  private static final int USERS = 500;
  private static final int CHANNELS = 200;

  /** The name of the largest channel. */
  public static final String LARGEST_CHANNEL = "general";

  private static final String TEAM = "T0TSUMUGI";
  private static final int DAYS = 1_000;

  /** Small channels are active on fewer days, so that they have conversations too. */
  private static final int MIN_MESSAGES_PER_DAY = 20;

  private static final long MICROS = 1_000_000;
  private static final long WORKDAY_MICROS = 10 * 3_600 * MICROS;
  private static final double REPLIES = 0.25;
  private static final double WITH_BLOCKS = 0.1;
  private static final double WITH_MENTION = 0.08;
  private static final double WITH_LINK = 0.04;
  private static final double WITH_STYLE = 0.05;
  private static final double WITH_REACTION = 0.08;
  private static final double EDITED = 0.03;
  private static final List<String> EMOJI =
      List.of("+1", "eyes", "tada", "pray", "white_check_mark", "joy", "heart", "bow");

  private final ObjectMapper json =
      JsonMapper.builder()
          .enable(JsonWriteFeature.ESCAPE_NON_ASCII, JsonWriteFeature.ESCAPE_FORWARD_SLASHES)
          .disable(JsonGenerator.Feature.AUTO_CLOSE_TARGET)
          .build();
  private final TextGenerator words = new TextGenerator();
  private final SplittableRandom random;
  private final int[] sizes;
  private final LocalDate firstDay;
  private final Map<LocalDate, Long> messagesByDay = new HashMap<>();

  private record Channel(String id, String name, List<Integer> members) {}

  public SlackExportGenerator(int messages, LocalDate lastDay, long seed) {
    firstDay = lastDay.minusDays(DAYS - 1);
    random = new SplittableRandom(seed);
    double harmonic = IntStream.rangeClosed(1, CHANNELS).mapToDouble(rank -> 1.0 / rank).sum();
    sizes = IntStream.rangeClosed(1, CHANNELS).map(i -> (int) (messages / harmonic / i)).toArray();
    sizes[0] += messages - IntStream.of(sizes).sum();
  }

  /** Returns the number of messages in {@link #LARGEST_CHANNEL}, replies included. */
  public int largestChannelSize() {
    return sizes[0];
  }

  /** Returns the number of messages that {@link #write} has dated on a day in UTC. */
  public long messagesOn(LocalDate day) {
    return messagesByDay.getOrDefault(day, 0L);
  }

  /** Writes the export as a ZIP file. */
  public void write(Path file) throws IOException {
    List<Channel> channels = IntStream.range(0, CHANNELS).mapToObj(this::channel).toList();
    try (var zip = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(file)))) {
      add(zip, "users.json", IntStream.range(0, USERS).mapToObj(this::user).toList());
      add(zip, "channels.json", channels.stream().map(this::describe).toList());
      for (int i = 0; i < CHANNELS; i++) {
        Channel channel = channels.get(i);
        int days = Math.min(DAYS, Math.ceilDiv(sizes[i], MIN_MESSAGES_PER_DAY));
        for (long day = 0; day < days; day++) {
          int count = (int) (sizes[i] * (day + 1) / days - sizes[i] * day / days);
          LocalDate date = firstDay.plusDays(DAYS * day / days);
          messagesByDay.merge(date, (long) count, Long::sum);
          boolean hasBlocks = day >= days * (1 - WITH_BLOCKS);
          add(zip, channel.name() + "/" + date + ".json", day(channel, date, count, hasBlocks));
        }
      }
    }
  }

  private void add(ZipOutputStream zip, String name, List<ObjectNode> records) throws IOException {
    ZipEntry entry = new ZipEntry(name);
    entry.setTimeLocal(firstDay.plusDays(DAYS).atStartOfDay());
    zip.putNextEntry(entry);
    json.writeValue(zip, records);
  }

  private Channel channel(int index) {
    int size = Math.max(8, (int) (USERS / Math.pow(index + 1, 0.7)));
    int first = random.nextInt(USERS);
    return new Channel(
        "C%08X".formatted(0x1000000 + index),
        index == 0 ? LARGEST_CHANNEL : "channel-" + index,
        IntStream.range(first, first + size).mapToObj(user -> user % USERS).toList());
  }

  private ObjectNode describe(Channel channel) {
    ObjectNode node =
        json.createObjectNode()
            .put("id", channel.id())
            .put("name", channel.name())
            .put("created", firstDay.atStartOfDay().toEpochSecond(ZoneOffset.UTC))
            .put("creator", userId(channel.members().getFirst()))
            .put("is_archived", false)
            .put("is_general", channel.name().equals(LARGEST_CHANNEL));
    ArrayNode members = node.putArray("members");
    channel.members().forEach(member -> members.add(userId(member)));
    node.putObject("topic").put("value", words.text(4, random));
    node.putObject("purpose").put("value", "");
    return node;
  }

  private ObjectNode user(int user) {
    ObjectNode node =
        json.createObjectNode()
            .put("id", userId(user))
            .put("team_id", TEAM)
            .put("name", "user" + user)
            .put("deleted", false)
            .put("real_name", realName(user))
            .put("tz", "Asia/Tokyo")
            .put("is_bot", false);
    node.set("profile", profile(user).put("email", "user" + user + "@tsumugi.example"));
    return node;
  }

  private ObjectNode profile(int user) {
    String hash = "g" + HexFormat.of().toHexDigits(user * 0x9E3779B1);
    return json.createObjectNode()
        .put("avatar_hash", hash)
        .put("image_72", "https://avatars.tsumugi.example/" + hash + "_72.png")
        .put("real_name", realName(user))
        .put("display_name", "user" + user)
        .put("team", TEAM)
        .put("name", "user" + user)
        .put("is_restricted", false)
        .put("is_ultra_restricted", false);
  }

  private static String userId(int user) {
    return "U" + HexFormat.of().withUpperCase().toHexDigits(0x1000000 + user);
  }

  private static String realName(int user) {
    return (user % 2 == 0 ? "青空 ひなた " : "Kai Moss ") + user;
  }

  private List<ObjectNode> day(Channel channel, LocalDate date, int count, boolean hasBlocks) {
    List<ObjectNode> messages = new ArrayList<>();
    long start = date.atStartOfDay().toEpochSecond(ZoneOffset.UTC) * MICROS;
    long interval = WORKDAY_MICROS / count;
    int lastRoot = 0;
    int thread = 0;
    for (int i = 0; i < count; i++) {
      long time = start + i * interval + random.nextLong(interval);
      ObjectNode message = message(channel, time, hasBlocks);
      if (i > 0 && happens(REPLIES)) {
        thread = happens(0.3) ? lastRoot : thread;
        addReply(messages.get(thread), message);
      } else {
        lastRoot = i;
      }
      messages.add(message);
    }
    return messages;
  }

  private static void addReply(ObjectNode root, ObjectNode reply) {
    JsonNode thread = root.get("ts");
    reply.set("thread_ts", thread);
    reply.set("parent_user_id", root.get("user"));
    root.set("thread_ts", thread);
    root.put("reply_count", root.path("reply_count").asInt() + 1);
    root.set("latest_reply", reply.get("ts"));
    ObjectNode listed = root.withArrayProperty("replies").addObject();
    listed.set("user", reply.get("user"));
    listed.set("ts", reply.get("ts"));
  }

  private ObjectNode message(Channel channel, long time, boolean hasBlocks) {
    int author = member(channel);
    ObjectNode message =
        json.createObjectNode()
            .put("type", "message")
            .put("user", userId(author))
            .put("ts", ts(time))
            .put("client_msg_id", new UUID(random.nextLong(), random.nextLong()).toString())
            .put("team", TEAM);
    ArrayNode elements = json.createArrayNode();
    message.put("text", text(channel, elements));
    if (hasBlocks) {
      message.set("user_profile", profile(author));
      message
          .putArray("blocks")
          .addObject()
          .put("type", "rich_text")
          .put("block_id", Integer.toString(random.nextInt(1 << 25), Character.MAX_RADIX))
          .putArray("elements")
          .addObject()
          .put("type", "rich_text_section")
          .set("elements", elements);
    }
    if (happens(EDITED)) {
      message.putObject("edited").put("user", userId(author)).put("ts", ts(time + 60 * MICROS));
    }
    if (happens(WITH_REACTION)) {
      ObjectNode reaction = message.putArray("reactions").addObject();
      ArrayNode users =
          reaction.put("name", EMOJI.get(random.nextInt(EMOJI.size()))).putArray("users");
      IntStream.generate(() -> member(channel))
          .limit(random.nextInt(1, 4))
          .distinct()
          .forEach(user -> users.add(userId(user)));
      reaction.put("count", users.size());
    }
    return message;
  }

  /** Returns a message's text in Slack's markup, and adds the same as rich text elements. */
  private String text(Channel channel, ArrayNode elements) {
    StringBuilder text = new StringBuilder();
    String separator = "";
    if (happens(WITH_MENTION)) {
      String user = userId(member(channel));
      elements.addObject().put("type", "user").put("user_id", user);
      text.append("<@").append(user).append('>');
      separator = " ";
    }
    // Most messages are short, and a few are paragraphs.
    String plain = separator + words.text(2 + (int) (random.nextExponential() * 7), random);
    elements.addObject().put("type", "text").put("text", plain);
    text.append(plain);
    if (happens(WITH_STYLE)) {
      String bold = words.text(1, random);
      elements.addObject().put("type", "text").put("text", " ");
      elements
          .addObject()
          .put("type", "text")
          .put("text", bold)
          .putObject("style")
          .put("bold", true);
      text.append(" *").append(bold).append('*');
    }
    if (happens(WITH_LINK)) {
      String url = "https://wiki.tsumugi.example/pages/" + random.nextInt(100_000);
      elements.addObject().put("type", "text").put("text", " ");
      elements.addObject().put("type", "link").put("url", url);
      text.append(" <").append(url).append('>');
    }
    return text.toString();
  }

  /** Returns a member. The first members write the most. */
  private int member(Channel channel) {
    return channel
        .members()
        .get((int) (Math.pow(random.nextDouble(), 2) * channel.members().size()));
  }

  private boolean happens(double probability) {
    return random.nextDouble() < probability;
  }

  private static String ts(long micros) {
    return micros / MICROS + "." + Long.toString(MICROS + micros % MICROS).substring(1);
  }
}
