package io.kodama.core.store.cassandra;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.summingInt;
import static java.util.stream.Collectors.toList;
import static java.util.stream.Collectors.toMap;

import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.Statement;
import io.kodama.core.store.GivenReaction;
import io.kodama.core.store.MessagePlace;
import io.kodama.core.store.RemoteMessageService;
import io.kodama.core.store.RoomHead;
import io.kodama.core.store.cassandra.Partitions.Part;
import io.kodama.core.store.cassandra.Partitions.Revs;
import io.kodama.core.store.cassandra.Partitions.Span;
import io.kodama.model.Message;
import io.kodama.model.MessageKey;
import io.kodama.model.RoomId;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Stores messages in three Cassandra tables, defined in {@code cql/messages.cql}. */
final class CassandraRemoteMessageStore implements RemoteMessageService.Reached {

  /** Maximum values in an IN clause. This is ScyllaDB's default limit. */
  private static final int MOST_VALUES = 100;

  /**
   * Up to this many bytes of one room are written in one batch even though they span two
   * partitions, because a request costs more than its payload. Nodes warn about multi-partition
   * batches above 5 KiB.
   */
  private static final int LITTLE = 4_000;

  private static final int SIZE_WITHOUT_TEXT = 250;

  private final Sessions sessions;
  private final Requests requests;

  CassandraRemoteMessageStore(Sessions sessions, Duration timeout) {
    this.sessions = sessions;
    requests = new Requests(sessions::session, timeout);
  }

  private Statements statements() {
    return sessions.statements();
  }

  @Override
  public void put(
      long number, List<Message> messages, Map<MessagePlace, List<GivenReaction>> reactions) {
    Batches<Object> writes = new Batches<>();
    Map<RoomId, Integer> sizes =
        messages.stream()
            .collect(groupingBy(Message::roomId, summingInt(CassandraRemoteMessageStore::size)));
    for (Message message : messages) {
      MessagePlace place = MessagePlace.of(message);
      RoomId room = message.roomId();
      boolean isLittle = Objects.requireNonNull(sizes.get(room)) <= LITTLE;
      String details = Details.write(message, reactions.getOrDefault(place, List.of()));
      writes.add(
          isLittle ? room : Part.of(place),
          statements().putMessage(number, message, details),
          message.content().length() + details.length());
      writes.add(isLittle ? room : Span.of(place), statements().putClientId(number, message), 0);
      if (message.revision().rev() > 0) {
        writes.add(Revs.of(message), statements().putChange(number, message), 0);
      }
    }
    requests.all(writes.statements());
  }

  /** Estimates the bytes written for a message. A message with details counts as large. */
  private static int size(Message message) {
    return SIZE_WITHOUT_TEXT
        + (message.isPlain() ? message.content().getBytes(StandardCharsets.UTF_8).length : LITTLE);
  }

  @Override
  public List<Message> run(RoomId room, long fromSeq, long toSeq) {
    return fromSeq > toSeq
        ? List.of()
        : messages(
            LongStream.rangeClosed(Partitions.partOf(fromSeq), Partitions.partOf(toSeq))
                .mapToObj(part -> statements().run(new Part(room, part), fromSeq, toSeq))
                .toList());
  }

  @Override
  public List<Message> at(Collection<MessagePlace> places) {
    return rows(places).map(Statements::message).toList();
  }

  @Override
  public Map<MessagePlace, List<GivenReaction>> reactions(Collection<MessagePlace> places) {
    return rows(places)
        .collect(toMap(Statements::place, row -> Details.reactions(Statements.details(row))));
  }

  private Stream<Row> rows(Collection<MessagePlace> places) {
    Map<Part, List<Long>> parts =
        places.stream()
            .distinct()
            .collect(groupingBy(Part::of, mapping(MessagePlace::seq, toList())));
    List<Statement<?>> questions = new ArrayList<>();
    parts.forEach((part, seqs) -> questions.addAll(questions(part, seqs)));
    return requests.all(questions).stream().filter(Statements::isMessage);
  }

  /**
   * Returns the queries for the given positions. Consecutive positions are cheaper to read as a
   * range.
   */
  private List<? extends Statement<?>> questions(Part part, List<Long> seqs) {
    long first = Collections.min(seqs);
    long last = Collections.max(seqs);
    return seqs.size() > 1 && last - first + 1 == seqs.size()
        ? List.of(statements().run(part, first, last))
        : pieces(seqs).map(piece -> statements().at(part, piece)).toList();
  }

  @Override
  public List<Changed> changes(RoomId room, long afterRev, long toRev) {
    return requests
        .all(
            Revs.between(room, afterRev, toRev)
                .map(revs -> statements().changes(revs, afterRev, toRev))
                .toList())
        .stream()
        .map(row -> new Changed(row.getLong("rev"), row.getLong("seq")))
        .toList();
  }

  @Override
  public List<Message> find(Collection<MessageKey> keys, Map<RoomId, Long> ends) {
    Map<RoomId, List<Long>> ids =
        keys.stream()
            .distinct()
            .collect(groupingBy(MessageKey::roomId, mapping(ClientIdHash::of, toList())));
    List<Statement<?>> questions = new ArrayList<>();
    ids.forEach(
        (room, its) -> questions.addAll(whereabouts(room, its, ends.getOrDefault(room, 0L))));
    List<MessagePlace> places =
        requests.all(questions).stream()
            .map(Statements::place)
            .filter(place -> place.seq() <= ends.getOrDefault(place.roomId(), 0L))
            .toList();
    Set<MessageKey> wanted = Set.copyOf(keys);
    return at(places).stream().filter(message -> wanted.contains(MessageKey.of(message))).toList();
  }

  /** Returns the queries that find candidate positions for client ID hashes in a room. */
  private List<Statement<?>> whereabouts(RoomId room, List<Long> ids, long end) {
    return Partitions.spansUpTo(end)
        .mapToObj(span -> new Span(room, span))
        .flatMap(span -> pieces(ids).map(piece -> statements().find(span, piece)))
        .collect(toList());
  }

  @Override
  public void erase(long number, Collection<MessagePlace> places) {
    Batches<Part> writes = new Batches<>();
    places.stream()
        .distinct()
        .forEach(place -> writes.add(Part.of(place), statements().erase(number, place), 0));
    requests.all(writes.statements());
  }

  @Override
  public void forget(long number, RoomId room, RoomHead end) {
    List<Statement<?>> deletions = new ArrayList<>();
    Partitions.partsEverWritten(end.seq())
        .forEach(part -> deletions.add(statements().forget(number, new Part(room, part))));
    Partitions.spansEverWritten(end.seq())
        .forEach(span -> deletions.add(statements().forget(number, new Span(room, span))));
    Revs.between(room, 0, end.rev())
        .forEach(revs -> deletions.add(statements().forget(number, revs)));
    requests.all(deletions);
  }

  private List<Message> messages(List<? extends Statement<?>> questions) {
    return requests.all(questions).stream()
        .filter(Statements::isMessage)
        .map(Statements::message)
        .toList();
  }

  private static Stream<List<Long>> pieces(List<Long> values) {
    return IntStream.iterate(0, from -> from < values.size(), from -> from + MOST_VALUES)
        .mapToObj(from -> values.subList(from, Math.min(from + MOST_VALUES, values.size())));
  }

  @Override
  public boolean isReady() {
    return sessions.isReady();
  }

  @Override
  public void close() {
    sessions.close();
  }
}
