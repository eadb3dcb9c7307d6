package io.kodama.feature.importexport.imports;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Records everything that an import source emits. */
public final class RecordingImportSink implements ImportSource.Sink {

  public final Map<String, SourceUser> users = new LinkedHashMap<>();
  public final Map<String, SourceRoom> rooms = new LinkedHashMap<>();
  public final List<SourceMessage> messages = new ArrayList<>();
  public final List<SourceFile> emoji = new ArrayList<>();
  public final List<SkipReason> skipReasons = new ArrayList<>();

  /** The skipped records as the report lists them, each prefixed with its kind. */
  public final List<String> skipped = new ArrayList<>();

  public static RecordingImportSink from(ImportSource source) {
    RecordingImportSink sink = new RecordingImportSink();
    try (source) {
      source.read(sink);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    sink.messages.sort(
        Comparator.comparing(SourceMessage::room).thenComparingLong(SourceMessage::order));
    return sink;
  }

  /** Returns the message texts as they would be stored, with the original usernames in mentions. */
  public List<String> texts() {
    return messages.stream().map(this::text).toList();
  }

  private String text(SourceMessage message) {
    return MentionPlaceholders.resolve(
        message.text(),
        id -> {
          SourceUser person = users.get(id);
          return person == null ? null : person.username();
        });
  }

  @Override
  public void user(SourceUser person) {
    users.putIfAbsent(person.id(), person);
  }

  @Override
  public void room(SourceRoom room) {
    rooms.putIfAbsent(room.id(), room);
  }

  @Override
  public void message(SourceMessage message) {
    messages.add(message);
  }

  @Override
  public void emoji(SourceFile one) {
    emoji.add(one);
  }

  @Override
  public void skipped(ImportReport.Kind kind, SkipReason reason, String place) {
    skipReasons.add(reason);
    skipped.add(kind + ": " + place + " " + reason);
  }
}
