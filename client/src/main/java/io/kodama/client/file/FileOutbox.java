package io.kodama.client.file;

import io.kodama.client.OutboxStore;
import io.kodama.client.frame.ForwardSource;
import io.kodama.client.frame.NewPoll;
import io.kodama.client.frame.NewPost;
import io.kodama.client.frame.NewRequest;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A file-backed outbox that survives process and machine crashes. Each message is synced to disk
 * before {@link #add} returns. Removals are not synced, because resending a message is idempotent.
 * The file is compacted when most of it is obsolete.
 */
public final class FileOutbox implements OutboxStore {

  private static final String MAGIC = "KDMOUT1\n";

  private final PendingRecordFile records;

  private FileOutbox(Path file) {
    this.records = new PendingRecordFile(file, MAGIC);
  }

  /**
   * Opens or creates the outbox of one user's device.
   *
   * @throws IllegalStateException if the file is already open or has a different format
   * @throws UncheckedIOException if the file cannot be read or created
   */
  public static FileOutbox open(Path file) {
    return new FileOutbox(file);
  }

  @Override
  public List<Pending> load() {
    return loadPosts().stream().map(Pending::of).toList();
  }

  @Override
  public List<NewPost> loadPosts() {
    return records.readAll(FileOutbox::decode);
  }

  /**
   * Decodes an entry. In release 1 it ends with the type; later entries may continue with named
   * options.
   */
  private static NewPost decode(UUID clientId, byte[] entry) {
    try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(entry))) {
      String roomId = in.readUTF();
      String content = new String(in.readNBytes(in.readInt()), StandardCharsets.UTF_8);
      NewPost message = NewPost.to(roomId, content).withClientId(clientId).withType(in.readUTF());
      while (in.available() > 0) {
        String option = in.readUTF();
        String value = in.readUTF();
        message =
            switch (option) {
              case "quote_seq" -> message.quoting(Long.parseLong(value));
              case "thread_seq" -> message.inThread(Long.parseLong(value));
              case "in_room" -> message.alsoInRoom();
              case "quiet" -> message.quietly();
              case "file_ids" -> message.withFiles(List.of(value.split(",", -1)));
              case "poll" -> message.withPoll(decodePoll(value));
              case "confirm" -> message.requestingConfirmation();
              case "request" -> message.withRequest(decodeRequest(value));
              case "note" -> message.asNote();
              case "forward" -> {
                String[] source = value.split(",", 2);
                yield message.forwarding(source[1], Long.parseLong(source[0]));
              }
              default -> message; // an option from a later version
            };
      }
      return message;
    } catch (IOException e) {
      throw new UncheckedIOException("Failed to decode a record", e);
    }
  }

  @Override
  public void add(Pending message) {
    addPost(message.toPost());
  }

  @Override
  public void addPost(NewPost message) {
    ByteArrayOutputStream entry = new ByteArrayOutputStream(128);
    try (DataOutputStream out = new DataOutputStream(entry)) {
      byte[] content = message.content().getBytes(StandardCharsets.UTF_8);
      out.writeUTF(message.roomId());
      out.writeInt(content.length);
      out.write(content);
      out.writeUTF(message.messageType());
      for (Map.Entry<String, Object> option : message.options().entrySet()) {
        out.writeUTF(option.getKey());
        out.writeUTF(
            switch (option.getKey()) {
              case "file_ids" -> String.join(",", message.fileIds());
              case "poll" -> encodePoll(Objects.requireNonNull(message.poll()));
              case "request" -> encodeRequest(Objects.requireNonNull(message.request()));
              case "forward" -> {
                ForwardSource source = Objects.requireNonNull(message.forward());
                yield source.seq() + "," + source.roomId();
              }
              default -> option.getValue().toString();
            });
      }
    } catch (IOException e) {
      throw new UncheckedIOException("Failed to encode a message", e);
    }
    records.add(message.clientId(), entry.toByteArray());
  }

  /** Joins the two flags and the URL-encoded options with commas. */
  private static String encodePoll(NewPoll poll) {
    return poll.options().stream()
        .map(text -> URLEncoder.encode(text, StandardCharsets.UTF_8))
        .collect(Collectors.joining(",", poll.multiple() + "," + poll.anonymous() + ",", ""));
  }

  private static NewPoll decodePoll(String value) {
    String[] parts = value.split(",", -1);
    return new NewPoll(
        Stream.of(parts)
            .skip(2)
            .map(text -> URLDecoder.decode(text, StandardCharsets.UTF_8))
            .toList(),
        Boolean.parseBoolean(parts[0]),
        Boolean.parseBoolean(parts[1]));
  }

  /** Joins the fields with commas. The assignees come last. */
  private static String encodeRequest(NewRequest request) {
    return String.join(
        ",",
        request.kind(),
        Boolean.toString(request.needsAll()),
        Objects.toString(request.dueDate(), ""),
        Objects.toString(request.dueAt(), ""),
        String.join(",", request.assigneeIds()));
  }

  private static NewRequest decodeRequest(String value) {
    String[] parts = value.split(",", -1);
    return new NewRequest(
        parts[0],
        Stream.of(parts).skip(4).toList(),
        Boolean.parseBoolean(parts[1]),
        parts[2].isEmpty() ? null : LocalDate.parse(parts[2]),
        parts[3].isEmpty() ? null : Instant.parse(parts[3]));
  }

  @Override
  public void remove(UUID clientId) {
    records.remove(clientId);
  }

  @Override
  public void close() {
    records.close();
  }
}
