package io.kodama.core.api;

import static io.kodama.core.rest.Permission.WRITE;

import io.kodama.core.intake.Submission;
import io.kodama.core.rest.Answer;
import io.kodama.core.rest.Call;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Fields;
import io.kodama.core.rest.Fields.ButtonFields;
import io.kodama.core.rest.Problem;
import io.kodama.core.rest.Routes;
import io.kodama.core.user.ProfileStore;
import io.kodama.model.Button;
import io.kodama.model.FileId;
import io.kodama.model.Placement;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Sends messages over HTTP. */
public final class MessageRoutes implements Routes {

  private final Sending sending;
  private final ProfileStore profiles;

  public MessageRoutes(Sending sending, ProfileStore profiles) {
    this.sending = sending;
    this.profiles = profiles;
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(Endpoint.of("POST", "/rooms/:room_id/messages", WRITE, this::send));
  }

  public record Sent(
      @Nullable String clientId,
      @Nullable String content,
      @Nullable String messageType,
      @Nullable Long quoteSeq,
      @Nullable Long threadSeq,
      @Nullable Boolean inRoom,
      @Nullable Boolean quiet,
      @Nullable List<@Nullable String> fileIds,
      @Nullable List<@Nullable ButtonFields> buttons) {

    Placement placement() {
      return new Placement(
          quoteSeq == null ? null : Fields.seq(quoteSeq, "quote_seq"),
          threadSeq == null ? null : Fields.seq(threadSeq, "thread_seq"),
          Boolean.TRUE.equals(inRoom),
          Boolean.TRUE.equals(quiet));
    }
  }

  private List<Button> buttons(Sent body, UserId sender) {
    List<Button> buttons = Fields.buttons(body.buttons());
    if (!buttons.isEmpty() && !profiles.profile(sender).bot()) {
      throw Problem.invalid("buttons are for bots: somebody has to hear who presses them");
    }
    return buttons;
  }

  record Accepted(String clientId, String status, Instant timestamp) {}

  private Answer send(Call call) {
    RoomId room = call.roomInPath();
    Sent body = call.body(Sent.class);
    String clientText = Fields.required(body.clientId(), "client_id");
    List<FileId> files = Fields.files(body.fileIds());
    Submission submission =
        new Submission(
            room,
            Fields.clientId(clientText),
            body.messageType(),
            files.isEmpty()
                ? Fields.required(body.content(), "content")
                : Objects.requireNonNullElse(body.content(), ""),
            body.placement(),
            files,
            buttons(body, call.userId()));
    return Answer.accepted(
        new Accepted(clientText, "accepted", sending.send(submission, call.userId())));
  }
}
