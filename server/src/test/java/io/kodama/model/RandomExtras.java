package io.kodama.model;

import io.kodama.model.MessageExtras.Confirmations;
import io.kodama.model.MessageExtras.Forwarded;
import io.kodama.model.MessageExtras.Link;
import io.kodama.model.MessageExtras.StreamState;
import io.kodama.model.MessageRequest.Assignee;
import io.kodama.model.MessageRequest.Kind;
import io.kodama.model.MessageRequest.Status;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.random.RandomGenerator;

/** Generates message extras for the tests of their codecs. */
public final class RandomExtras {
  private RandomExtras() {}

  public static MessageExtras next(RandomGenerator random) {
    String text = "木霊 \"🌲\"\n" + random.nextInt();
    long id = random.nextLong(1, Long.MAX_VALUE);
    boolean full = random.nextBoolean();
    Poll poll =
        Poll.of(List.of(text, "b"), random.nextBoolean(), random.nextBoolean())
            .withVote(new UserId(id), 0, random.nextInt(4));
    Attachment file =
        new Attachment(
            new FileId(id),
            text,
            "image/png",
            id,
            full ? new Attachment.Dimensions(4, 3) : null,
            full ? 7L : null,
            full ? List.of(320, 640) : List.of());
    Forwarded forwarded =
        new Forwarded(
            Instant.ofEpochMilli(id),
            text,
            List.of(file),
            full ? new UserId(id) : null,
            full ? new RoomId(id) : null,
            full ? 3L : null);
    return new MessageExtras(
        List.of(),
        random.nextBoolean() ? null : full ? poll.asClosed() : poll,
        random.nextBoolean() ? null : new Confirmations(random.nextInt(3), null),
        random.nextBoolean() ? null : forwarded,
        random.nextBoolean()
            ? List.of()
            : List.of(new Link("u", text, null, "s", null), new Link("v", null, text, null, "/i")),
        random.nextBoolean(),
        random.nextBoolean()
            ? null
            : new MessageExtras.Call(random.nextInt(100_000), List.of(new UserId(id)), full),
        random.nextBoolean()
            ? null
            : full ? new StreamState.Ended(id, random.nextBoolean()) : new StreamState.Open(),
        random.nextBoolean() ? null : "{\"text\":\"*a*\"}",
        random.nextBoolean() ? null : "[{\"type\":\"divider\"}]",
        full ? "{\"total_Cents\":4200}" : null,
        random.nextBoolean() ? null : request(new UserId(id), full),
        random.nextBoolean() ? null : new MessageExtras.Note(full ? new UserId(id) : null, full));
  }

  private static MessageRequest request(UserId user, boolean full) {
    Instant at = Instant.ofEpochMilli(user.value());
    return full
        ? new MessageRequest(
            Kind.APPROVAL, user, List.of(new Assignee(user, Status.DECLINED, at)), true, null, at)
        : new MessageRequest(
            Kind.TASK, null, List.of(new Assignee(user)), false, LocalDate.EPOCH, null);
  }
}
