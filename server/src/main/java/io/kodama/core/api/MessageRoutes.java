package io.kodama.core.api;

import static io.kodama.core.rest.Permission.WRITE;

import io.kodama.core.intake.MessageSubmission;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.rest.RequestFields.ButtonFields;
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
public record MessageRoutes(MessageSubmitter submitter, ProfileStore profiles) implements Routes {

  @Override
  public List<Endpoint> endpoints() {
    return List.of(Endpoint.of("POST", "/rooms/:room_id/messages", WRITE, this::send));
  }

  public record SendMessageRequest(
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
          quoteSeq == null ? null : RequestFields.seq(quoteSeq, "quote_seq"),
          threadSeq == null ? null : RequestFields.seq(threadSeq, "thread_seq"),
          Boolean.TRUE.equals(inRoom),
          Boolean.TRUE.equals(quiet));
    }
  }

  private List<Button> parseButtons(SendMessageRequest body, UserId sender) {
    List<Button> buttons = RequestFields.buttons(body.buttons());
    if (!buttons.isEmpty() && !profiles.getProfile(sender).bot()) {
      throw ApiException.invalid("Only bots can send messages with buttons.");
    }
    return buttons;
  }

  record SendMessageResponse(String clientId, String status, Instant timestamp) {}

  private ApiResponse send(ApiRequest request) {
    RoomId room = request.roomInPath();
    SendMessageRequest body = request.body(SendMessageRequest.class);
    String clientText = RequestFields.required(body.clientId(), "client_id");
    List<FileId> files = RequestFields.files(body.fileIds());
    MessageSubmission submission =
        new MessageSubmission(
            room,
            RequestFields.clientId(clientText),
            body.messageType(),
            files.isEmpty()
                ? RequestFields.required(body.content(), "content")
                : Objects.requireNonNullElse(body.content(), ""),
            body.placement(),
            files,
            parseButtons(body, request.userId()));
    return ApiResponse.accepted(
        new SendMessageResponse(
            clientText, "accepted", submitter.send(submission, request.userId())));
  }
}
