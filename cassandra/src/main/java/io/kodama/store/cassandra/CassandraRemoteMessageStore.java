package io.kodama.store.cassandra;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.summingInt;
import static java.util.stream.Collectors.toList;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.Statement;
import io.kodama.message.Message;
import io.kodama.message.MessageKey;
import io.kodama.message.RoomId;
import io.kodama.store.MessagePlace;
import io.kodama.store.RemoteMessageService;
import io.kodama.store.cassandra.Partitions.Part;
import io.kodama.store.cassandra.Partitions.Span;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Plain messages in two tables of a keyspace, which {@code cql/messages.cql} describes. */
final class CassandraRemoteMessageStore implements RemoteMessageService.Reached {

  /** Of values that a statement names: ScyllaDB takes no more by default. */
  private static final int MOST_VALUES = 100;

  /**
   * As many bytes of one room go to the nodes in one request, though they are for two partitions: a
   * request costs more than what it carries. Nodes warn of more than 5 KiB in such a one.
   */
  private static final int LITTLE = 4_000;

  private static final int SIZE_WITHOUT_TEXT = 250;

  private final CqlSession session;
  private final Requests requests;
  private final Statements statements;
  private final Pulse pulse;

  CassandraRemoteMessageStore(CqlSession session, Cql cql, Duration timeout) {
    this.session = session;
    requests = new Requests(session, timeout);
    statements = new Statements(session, cql);
    pulse = new Pulse(session, statements.answers());
  }

  @Override
  public void put(long number, List<Message> messages) {
    Batches<Object> writes = new Batches<>();
    Map<RoomId, Integer> sizes =
        messages.stream()
            .collect(groupingBy(Message::roomId, summingInt(CassandraRemoteMessageStore::size)));
    for (Message message : messages) {
      MessagePlace place = MessagePlace.of(message);
      RoomId room = message.roomId();
      boolean isLittle = Objects.requireNonNull(sizes.get(room)) <= LITTLE;
      writes.add(
          isLittle ? room : Part.of(place),
          statements.putMessage(number, message),
          message.content().length());
      writes.add(isLittle ? room : Span.of(place), statements.putClientId(number, message), 0);
    }
    requests.all(writes.statements());
  }

  /** In bytes, of all that is written for it, about. */
  private static int size(Message message) {
    return SIZE_WITHOUT_TEXT + message.content().getBytes(StandardCharsets.UTF_8).length;
  }

  @Override
  public List<Message> run(RoomId room, long fromSeq, long toSeq) {
    return fromSeq > toSeq
        ? List.of()
        : messages(
            LongStream.rangeClosed(Partitions.partOf(fromSeq), Partitions.partOf(toSeq))
                .mapToObj(part -> statements.run(new Part(room, part), fromSeq, toSeq))
                .toList());
  }

  @Override
  public List<Message> at(Collection<MessagePlace> places) {
    Map<Part, List<Long>> parts =
        places.stream()
            .distinct()
            .collect(groupingBy(Part::of, mapping(MessagePlace::seq, toList())));
    List<Statement<?>> questions = new ArrayList<>();
    parts.forEach(
        (part, seqs) -> pieces(seqs).forEach(piece -> questions.add(statements.at(part, piece))));
    return messages(questions);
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
            .map(row -> new MessagePlace(new RoomId(row.getLong("room")), row.getLong("seq")))
            .filter(place -> place.seq() <= ends.getOrDefault(place.roomId(), 0L))
            .toList();
    Set<MessageKey> wanted = Set.copyOf(keys);
    return at(places).stream().filter(message -> wanted.contains(MessageKey.of(message))).toList();
  }

  /** Where messages of a room may stand that have these ids. */
  private List<Statement<?>> whereabouts(RoomId room, List<Long> ids, long end) {
    return Partitions.spansUpTo(end)
        .mapToObj(span -> new Span(room, span))
        .flatMap(span -> pieces(ids).map(piece -> statements.find(span, piece)))
        .collect(toList());
  }

  @Override
  public void erase(long number, Collection<MessagePlace> places) {
    Batches<Part> writes = new Batches<>();
    places.stream()
        .distinct()
        .forEach(place -> writes.add(Part.of(place), statements.erase(number, place), 0));
    requests.all(writes.statements());
  }

  @Override
  public void forget(long number, RoomId room, long end) {
    requests.all(
        Stream.concat(
                Partitions.partsEverWritten(end)
                    .mapToObj(part -> statements.forget(number, new Part(room, part))),
                Partitions.spansEverWritten(end)
                    .mapToObj(span -> statements.forget(number, new Span(room, span))))
            .toList());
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
    return pulse.beats();
  }

  @Override
  public void close() {
    pulse.close();
    session.close();
  }
}
