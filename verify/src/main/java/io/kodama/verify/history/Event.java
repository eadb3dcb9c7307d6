package io.kodama.verify.history;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.util.List;
import java.util.Map;

/**
 * One thing that a client did or saw, or that was done to the server. Users, rooms, connections and
 * messages have numbers of the run, from 0; {@link Run} says how a message's number becomes its
 * {@code client_id}.
 *
 * <p>{@code at} is in microseconds since the run began, by a clock that only goes forward. An event
 * is written down before it can have an effect: a send before its bytes leave, a receipt after they
 * came.
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "event")
@JsonSubTypes({
  @JsonSubTypes.Type(value = Event.Run.class, name = "run"),
  @JsonSubTypes.Type(value = Event.User.class, name = "user"),
  @JsonSubTypes.Type(value = Event.Room.class, name = "room"),
  @JsonSubTypes.Type(value = Event.Connect.class, name = "connect"),
  @JsonSubTypes.Type(value = Event.Welcome.class, name = "welcome"),
  @JsonSubTypes.Type(value = Event.Closed.class, name = "closed"),
  @JsonSubTypes.Type(value = Event.Send.class, name = "send"),
  @JsonSubTypes.Type(value = Event.Ack.class, name = "ack"),
  @JsonSubTypes.Type(value = Event.Refused.class, name = "refused"),
  @JsonSubTypes.Type(value = Event.Received.class, name = "received"),
  @JsonSubTypes.Type(value = Event.Asked.class, name = "asked"),
  @JsonSubTypes.Type(value = Event.Page.class, name = "page"),
  @JsonSubTypes.Type(value = Event.PageRefused.class, name = "page_refused"),
  @JsonSubTypes.Type(value = Event.Signal.class, name = "signal"),
  @JsonSubTypes.Type(value = Event.Told.class, name = "told"),
  @JsonSubTypes.Type(value = Event.Change.class, name = "change"),
  @JsonSubTypes.Type(value = Event.Changed.class, name = "changed"),
  @JsonSubTypes.Type(value = Event.Wish.class, name = "wish"),
  @JsonSubTypes.Type(value = Event.Granted.class, name = "granted"),
  @JsonSubTypes.Type(value = Event.Copied.class, name = "copied"),
  @JsonSubTypes.Type(value = Event.Found.class, name = "found"),
  @JsonSubTypes.Type(value = Event.Upload.class, name = "upload"),
  @JsonSubTypes.Type(value = Event.Uploaded.class, name = "uploaded"),
  @JsonSubTypes.Type(value = Event.Opened.class, name = "opened"),
  @JsonSubTypes.Type(value = Event.Stands.class, name = "stands"),
  @JsonSubTypes.Type(value = Event.Lying.class, name = "lying"),
  @JsonSubTypes.Type(value = Event.Watch.class, name = "watch"),
  @JsonSubTypes.Type(value = Event.Publish.class, name = "publish"),
  @JsonSubTypes.Type(value = Event.Heard.class, name = "heard"),
  @JsonSubTypes.Type(value = Event.Fault.class, name = "fault"),
  @JsonSubTypes.Type(value = Event.End.class, name = "end")
})
public sealed interface Event {

  /** The connection number of what went over HTTP. */
  int HTTP = -1;

  /** Who has just read the room's pages. */
  String FRESH = "fresh";

  /** The number of a message that no client of this run made. */
  long FOREIGN = -1;

  long at();

  /**
   * The run begins.
   *
   * @param wall when, by the clock on the wall
   * @param clientIds what every {@code client_id} begins with; the last twelve digits are the
   *     message's number
   */
  record Run(long at, String wall, long seed, String clientIds) implements Event {}

  record User(long at, int user, String id) implements Event {}

  /**
   * @param members those it begins with
   */
  record Room(long at, int room, String id, List<Integer> members) implements Event {}

  /**
   * A connection is opened.
   *
   * @param via what it goes to
   */
  record Connect(long at, int conn, int user, String device, String via) implements Event {}

  /**
   * @param rooms the newest {@code seq} of each room, by room
   */
  record Welcome(long at, int conn, String server, Map<Integer, Long> rooms) implements Event {}

  record Closed(long at, int conn, int code, String why) implements Event {}

  /**
   * @param sum a checksum of type and content
   */
  record Send(long at, int conn, int user, int room, long n, int sum) implements Event {}

  /** The message can no longer be lost: {@code ack}, or 202. */
  record Ack(long at, int conn, long n) implements Event {}

  /**
   * A send was refused.
   *
   * @param code the word of the error, or {@code lost} when a call over HTTP had no answer
   */
  record Refused(long at, int conn, long n, String code) implements Event {}

  /** A message came live. */
  record Received(long at, int conn, int room, Row row) implements Event {}

  /** A connection asks for a page. */
  record Asked(long at, int conn, int user, int room, long after) implements Event {}

  /**
   * @param asked when
   */
  record Page(
      long at, int conn, int user, int room, long asked, long after, List<Row> rows, boolean more)
      implements Event {}

  record PageRefused(long at, int conn, int user, int room, long asked, String code)
      implements Event {}

  /**
   * Somebody typed, or read up to a {@code seq}.
   *
   * @param kind {@code typing} or {@code read}
   * @param seq 0 for typing
   */
  record Signal(long at, int conn, int room, String kind, long seq) implements Event {}

  /** The server told a connection of a change of a room. */
  record Told(long at, int conn, int room, String change) implements Event {}

  /**
   * The server is asked to change a membership.
   *
   * @param number of the call
   */
  record Change(long at, int number, boolean add, int room, int user) implements Event {}

  /**
   * That call was answered.
   *
   * @param done whether the server said that it is done; otherwise nobody knows
   */
  record Changed(long at, int number, boolean done, String answer) implements Event {}

  /**
   * Somebody wants a message to be, or to be another.
   *
   * @param number of the wish; repeated until there is an answer
   * @param n the message's number; {@link #FOREIGN} for a file
   * @param deed what is to be done to it
   * @param what its wording as a number, the reaction, or numbers of files with a blank between
   */
  record Wish(long at, int number, int user, long n, Deed deed, String what) implements Event {}

  /**
   * A wish was answered.
   *
   * @param done whether it is so now
   * @param tries how often it was said: past 1 an earlier one may have come late
   */
  record Granted(long at, int number, boolean done, int tries, String answer) implements Event {}

  /**
   * A message as somebody has it in the end.
   *
   * @param by the device that put it together from what it heard, or {@link #FRESH}
   */
  record Copied(long at, int user, String by, State state) implements Event {}

  /**
   * Wordings that stand in the store in the end, by number.
   *
   * @param where the table
   */
  record Found(long at, String where, List<Long> wordings) implements Event {}

  /**
   * Somebody begins to send a file.
   *
   * @param file its number: what is sent once more, as nobody answered, is another file
   * @param sha256 of its bytes, in hex
   */
  record Upload(long at, int user, int file, long size, String sha256) implements Event {}

  /**
   * What became of that.
   *
   * @param kept whether the server said that it has the file; otherwise nobody knows
   */
  record Uploaded(long at, int file, boolean kept, String answer) implements Event {}

  /**
   * Somebody asked for the bytes of a file.
   *
   * @param room the file's
   * @param asked when
   * @param shown whether a page had shown them a message with this file before
   * @param status of the answer, such as 200; 0 when none came to its end
   * @param sha256 of what came; empty when nothing did
   */
  record Opened(
      long at, int user, int room, int file, long asked, boolean shown, int status, String sha256)
      implements Event {}

  /**
   * A message that was sent with files, as somebody reads it in the end.
   *
   * @param files their numbers; {@link #FOREIGN} for one that nobody sent
   */
  record Stands(long at, int user, long n, boolean deleted, List<Integer> files) implements Event {}

  /**
   * Bytes that the server still has in the end, wherever it keeps them.
   *
   * @param files the numbers of those that they belong to; {@link #FOREIGN} for none that it knows
   */
  record Lying(long at, List<Integer> files) implements Event {}

  /** A connection asks for the live events of these rooms, and of no others. */
  record Watch(long at, int conn, List<Integer> rooms) implements Event {}

  /**
   * A connection publishes a live event.
   *
   * @param n its number; those of one connection ascend
   * @param keep {@code last}, {@code here}, or empty for what passes by
   */
  record Publish(long at, int conn, int room, long n, String name, String keep) implements Event {}

  /**
   * A connection heard a live event.
   *
   * @param n its number; {@link #FOREIGN} for the server's own, and for a value that is taken away
   * @param owner the connection until whose end the room keeps it; {@link #HTTP} for none
   * @param missed how many were left out before it
   */
  record Heard(long at, int conn, int room, long n, String name, int owner, long missed)
      implements Event {}

  /** Something is done to the server, or is over. */
  record Fault(long at, String fault, String target, boolean begins) implements Event {}

  /** Nothing is sent any more, and everybody had time to come to rest. */
  record End(long at) implements Event {}
}
