package io.kodama.bench.workday;

/** A message that was sent during the run. */
final class Post {

  /** The index among the run's posts, from which its {@code client_id} is derived. */
  final int number;

  final LiveRoom room;
  final int author;

  /** The root of the thread that it replies to, or 0. */
  final long threadSeq;

  /** Awaits the ack and the author's own copy. */
  final Operation operation;

  boolean acked;

  /** The sequence number, or 0 until a member has received the post. */
  long seq;

  /** The number of members who have received the post. */
  int deliveries;

  Post(int number, LiveRoom room, int author, long threadSeq, Operation operation) {
    this.number = number;
    this.room = room;
    this.author = author;
    this.threadSeq = threadSeq;
    this.operation = operation;
  }
}
