package io.kodama.feature.importexport.imports;

import io.kodama.feature.importexport.imports.Source.LeftOut;
import io.kodama.feature.importexport.imports.SourceMessage.SourceFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Records everything that an import source emits. */
public final class Heard implements Source.Sink {

  public final Map<String, SourcePerson> people = new LinkedHashMap<>();
  public final Map<String, SourceRoom> rooms = new LinkedHashMap<>();
  public final List<SourceMessage> messages = new ArrayList<>();
  public final List<SourceFile> emoji = new ArrayList<>();
  public final List<LeftOut> leftOut = new ArrayList<>();

  /** The skipped records as the report lists them, each prefixed with its kind. */
  public final List<String> skipped = new ArrayList<>();

  public static Heard from(Source source) {
    Heard heard = new Heard();
    try (source) {
      source.read(heard);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    heard.messages.sort(
        Comparator.comparing(SourceMessage::room).thenComparingLong(SourceMessage::order));
    return heard;
  }

  /** Returns the message texts as they would be stored, with the original usernames in mentions. */
  public List<String> texts() {
    return messages.stream().map(this::text).toList();
  }

  private String text(SourceMessage message) {
    return NamedPeople.settle(
        message.text(),
        id -> {
          SourcePerson person = people.get(id);
          return person == null ? null : person.username();
        });
  }

  @Override
  public void person(SourcePerson person) {
    people.putIfAbsent(person.id(), person);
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
  public void leftOut(Report.Kind kind, LeftOut reason, String place) {
    leftOut.add(reason);
    skipped.add(kind + ": " + place + " " + reason);
  }
}
