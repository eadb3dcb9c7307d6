package io.kodama.verify.history;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;

/**
 * An action or observation of a client, or a fault injected into the server. Users, rooms,
 * connections and messages are numbered from 0 within a run. {@link Run} defines how a message
 * number maps to its {@code client_id}.
 *
 * <p>{@code at} is in microseconds since the start of the run, from a monotonic clock. An event is
 * logged before it can have an effect: a send before its bytes are written, and a receipt after
 * they arrive.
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
  @JsonSubTypes.Type(value = Event.SendRejected.class, name = "refused"),
  @JsonSubTypes.Type(value = Event.Received.class, name = "received"),
  @JsonSubTypes.Type(value = Event.PageRequested.class, name = "asked"),
  @JsonSubTypes.Type(value = Event.Page.class, name = "page"),
  @JsonSubTypes.Type(value = Event.PageRejected.class, name = "page_refused"),
  @JsonSubTypes.Type(value = Event.Signal.class, name = "signal"),
  @JsonSubTypes.Type(value = Event.RoomChangeReceived.class, name = "told"),
  @JsonSubTypes.Type(value = Event.MembershipRequest.class, name = "change"),
  @JsonSubTypes.Type(value = Event.MembershipResult.class, name = "changed"),
  @JsonSubTypes.Type(value = Event.OperationRequest.class, name = "wish"),
  @JsonSubTypes.Type(value = Event.OperationResult.class, name = "granted"),
  @JsonSubTypes.Type(value = Event.FinalState.class, name = "copied"),
  @JsonSubTypes.Type(value = Event.StoredTexts.class, name = "found"),
  @JsonSubTypes.Type(value = Event.Upload.class, name = "upload"),
  @JsonSubTypes.Type(value = Event.Uploaded.class, name = "uploaded"),
  @JsonSubTypes.Type(value = Event.Download.class, name = "opened"),
  @JsonSubTypes.Type(value = Event.FinalAttachments.class, name = "stands"),
  @JsonSubTypes.Type(value = Event.StoredFiles.class, name = "lying"),
  @JsonSubTypes.Type(value = Event.Watch.class, name = "watch"),
  @JsonSubTypes.Type(value = Event.Publish.class, name = "publish"),
  @JsonSubTypes.Type(value = Event.LiveEventReceived.class, name = "heard"),
  @JsonSubTypes.Type(value = Event.Schedule.class, name = "schedule"),
  @JsonSubTypes.Type(value = Event.ScheduleResult.class, name = "schedule_result"),
  @JsonSubTypes.Type(value = Event.ScheduledSeen.class, name = "scheduled_seen"),
  @JsonSubTypes.Type(value = Event.RequestChange.class, name = "request_change"),
  @JsonSubTypes.Type(value = Event.RequestOutcome.class, name = "request_outcome"),
  @JsonSubTypes.Type(value = Event.Expected.class, name = "expected"),
  @JsonSubTypes.Type(value = Event.Observed.class, name = "observed"),
  @JsonSubTypes.Type(value = Event.SampleResult.class, name = "sample_result"),
  @JsonSubTypes.Type(value = Event.Fault.class, name = "fault"),
  @JsonSubTypes.Type(value = Event.End.class, name = "end")
})
public sealed interface Event {

  /** The connection number of requests sent over HTTP. */
  int HTTP = -1;

  /** The device name that marks a fresh read of the room's pages. */
  String FRESH = "fresh";

  /** The number of a message that no client of this run created. */
  long FOREIGN = -1;

  /** The name of the fault that replaces a server with the new version. */
  String UPGRADE = "upgrade";

  /** The action of a {@link RequestChange} that replaces an assignee. */
  String ASSIGN = "assign";

  long at();

  /**
   * The run starts.
   *
   * @param wall the wall-clock start time
   * @param clientIds the prefix of every {@code client_id}; the last twelve digits are the message
   *     number
   */
  record Run(long at, String wall, long seed, String clientIds) implements Event {}

  record User(long at, int user, String id) implements Event {}

  /**
   * @param members the initial members
   */
  record Room(long at, int room, String id, List<Integer> members) implements Event {}

  /**
   * A connection is opened.
   *
   * @param via the endpoint that it connects to
   */
  record Connect(long at, int conn, int user, String device, String via) implements Event {}

  /**
   * @param rooms the newest {@code seq} of each room, by room number
   */
  record Welcome(long at, int conn, String server, Map<Integer, Long> rooms) implements Event {}

  record Closed(long at, int conn, int code, String why) implements Event {}

  /**
   * @param sum a checksum of the type and content
   */
  record Send(long at, int conn, int user, int room, long n, int sum) implements Event {}

  /** The message is durable: the server sent {@code ack} or 202. */
  record Ack(long at, int conn, long n) implements Event {}

  /**
   * A send was rejected.
   *
   * @param code the error code, or {@code lost} if an HTTP request received no response
   */
  record SendRejected(long at, int conn, long n, String code) implements Event {}

  /** A message was delivered live. */
  record Received(long at, int conn, int room, MessageRow row) implements Event {}

  /** A connection requests a page. */
  record PageRequested(long at, int conn, int user, int room, long after) implements Event {}

  /**
   * @param asked when the page was requested
   */
  record Page(
      long at,
      int conn,
      int user,
      int room,
      long asked,
      long after,
      List<MessageRow> rows,
      boolean more)
      implements Event {}

  record PageRejected(long at, int conn, int user, int room, long asked, String code)
      implements Event {}

  /**
   * A user is typing or has read up to a {@code seq}.
   *
   * @param kind {@code typing} or {@code read}
   * @param seq 0 for typing
   */
  record Signal(long at, int conn, int room, String kind, long seq) implements Event {}

  /** The server notified a connection of a room change. */
  record RoomChangeReceived(long at, int conn, int room, String change) implements Event {}

  /**
   * A membership change is requested.
   *
   * @param number the number of the request
   */
  record MembershipRequest(long at, int number, boolean add, int room, int user) implements Event {}

  /**
   * The membership request has completed.
   *
   * @param done whether the server confirmed the change; otherwise the outcome is unknown
   */
  record MembershipResult(long at, int number, boolean done, String answer) implements Event {}

  /**
   * A user requests an operation on a message.
   *
   * @param number the number of the operation, which is retried until it gets a response
   * @param n the message number, or {@link #FOREIGN} for a file
   * @param deed the type of the operation
   * @param what the number of the text, the reaction, or space-separated file numbers
   */
  record OperationRequest(long at, int number, int user, long n, OperationType deed, String what)
      implements Event {}

  /**
   * An operation received a response.
   *
   * @param done whether it succeeded
   * @param tries the number of attempts; if more than 1, an earlier attempt may be applied late
   */
  record OperationResult(long at, int number, boolean done, int tries, String answer)
      implements Event {}

  /**
   * The final state of a message as a user has it.
   *
   * @param by the device that assembled it from the frames it received, or {@link #FRESH}
   */
  record FinalState(long at, int user, String by, MessageState state) implements Event {}

  /**
   * The numbers of the texts found in the store at the end of the run.
   *
   * @param where the table
   */
  record StoredTexts(long at, String where, List<Long> wordings) implements Event {}

  /**
   * A user starts an upload.
   *
   * @param file the file number; a retry after a missing response is a new file
   * @param sha256 the hash of the content, in hex
   */
  record Upload(long at, int user, int file, long size, String sha256) implements Event {}

  /**
   * The result of an upload.
   *
   * @param kept whether the server confirmed it; otherwise the outcome is unknown
   */
  record Uploaded(long at, int file, boolean kept, String answer) implements Event {}

  /**
   * A user requested a download.
   *
   * @param room the room of the file
   * @param asked when it was requested
   * @param shown whether the user had seen a message with this file in a page
   * @param status the HTTP status, or 0 if no complete response arrived
   * @param sha256 the hash of the received content, or empty if there was none
   */
  record Download(
      long at, int user, int room, int file, long asked, boolean shown, int status, String sha256)
      implements Event {}

  /**
   * A message that was sent with files, as a user reads it at the end of the run.
   *
   * @param files the file numbers, with {@link #FOREIGN} for a file that no user uploaded
   */
  record FinalAttachments(long at, int user, long n, boolean deleted, List<Integer> files)
      implements Event {}

  /**
   * The blobs that the server still stores anywhere at the end of the run.
   *
   * @param files the numbers of their files, with {@link #FOREIGN} for a blob of no known file
   */
  record StoredFiles(long at, List<Integer> files) implements Event {}

  /** A connection watches the live events of exactly these rooms. */
  record Watch(long at, int conn, List<Integer> rooms) implements Event {}

  /**
   * A connection publishes a live event.
   *
   * @param n the event number, ascending per connection
   * @param keep {@code last}, {@code here}, or empty for a transient event
   */
  record Publish(long at, int conn, int room, long n, String name, String keep) implements Event {}

  /**
   * A connection received a live event.
   *
   * @param n the event number, or {@link #FOREIGN} for a server-generated event or a cleared value
   * @param owner the connection for whose lifetime the room retains the value, or {@link #HTTP} for
   *     none
   * @param missed the number of events dropped before it
   */
  record LiveEventReceived(long at, int conn, int room, long n, String name, int owner, long missed)
      implements Event {}

  /**
   * A user schedules a message. Scheduled messages are numbered separately.
   *
   * @param due the earliest time at which it may appear, on the clock of {@code at}
   */
  record Schedule(long at, long n, long due) implements Event {}

  /** The response to scheduling (POST), editing (PATCH) or cancelling (DELETE) a message. */
  record ScheduleResult(long at, long n, String method, int status, int tries) implements Event {}

  /** A scheduled message appeared in the history at a new {@code seq}. */
  record ScheduledSeen(long at, long n, boolean edited) implements Event {}

  /**
   * The result of a change of a task or an approval. Requests are numbered separately.
   *
   * @param began when the first attempt was sent
   * @param user the ID of the user who responds or is assigned
   * @param action the response, or {@link #ASSIGN}
   */
  record RequestChange(
      long at, long began, long n, String user, String action, int status, int tries)
      implements Event {}

  /**
   * A request after all of its changes.
   *
   * @param owedBy the IDs of the users whose list has it
   * @param awaited whether the requester's list has it
   */
  record RequestOutcome(long at, long n, JsonNode request, List<String> owedBy, boolean awaited)
      implements Event {}

  /**
   * The server acknowledged properties of a sample message.
   *
   * @param key identifies the message
   * @param fields replace the earlier expectations for these fields; {@code "*"} matches any value,
   *     and null an absent or false one
   */
  record Expected(long at, String kind, String key, JsonNode fields) implements Event {}

  /**
   * The final state of a sample message.
   *
   * @param by the device to which it was delivered, or {@link #FRESH}
   */
  record Observed(long at, String by, String key, JsonNode message) implements Event {}

  /**
   * All requests of a sample succeeded, or one was rejected.
   *
   * @param key the sample's last message
   * @param gated whether upgraded servers received it, and must reject it while an old one runs
   * @param rejection the error code and text, or empty on success
   */
  record SampleResult(long at, String kind, String key, boolean gated, String rejection)
      implements Event {}

  /** A fault starts or ends. */
  record Fault(long at, String fault, String target, boolean begins) implements Event {}

  /** Sending has stopped and all clients have had time to catch up. */
  record End(long at) implements Event {}
}
