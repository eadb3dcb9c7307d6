package io.kodama.core.api;

import static io.kodama.core.rest.Permission.WRITE;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.core.audit.Exemption;
import io.kodama.core.intake.MessageSubmission;
import io.kodama.core.protocol.ClientFrameParser.InvalidFieldException;
import io.kodama.core.protocol.RequestInput;
import io.kodama.core.protocol.SendOptionsParser;
import io.kodama.core.protocol.SendOptionsParser.ForwardFields;
import io.kodama.core.protocol.SendOptionsParser.PollFields;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.rest.RequestFields.ButtonFields;
import io.kodama.core.rest.Routes;
import io.kodama.core.user.ProfileStore;
import io.kodama.model.Attachment;
import io.kodama.model.Button;
import io.kodama.model.FileId;
import io.kodama.model.Placement;
import io.kodama.model.RoomId;
import io.kodama.model.SendOptions;
import io.kodama.model.UserId;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Sends messages over HTTP. */
public record MessageRoutes(MessageSubmitter submitter, ProfileStore profiles) implements Routes {

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("POST", "/rooms/:room_id/messages", WRITE, this::send)
            .sending()
            .notAudited(Exemption.CONVERSATION));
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
      @Nullable List<@Nullable ButtonFields> buttons,
      @Nullable PollFields poll,
      @Nullable Boolean confirm,
      @Nullable ForwardFields forward,
      @Nullable JsonNode data,
      @Nullable RequestInput request,
      @Nullable Boolean note) {

    /** Parses a request's body. A forward copies stored content, so it needs the read right. */
    public static SendMessageRequest read(ApiRequest request) {
      SendMessageRequest body = request.body(SendMessageRequest.class);
      if (body.forward != null && !request.caller().mayRead()) {
        throw ApiException.notAllowed("Forwarding a message requires the read right.");
      }
      return body;
    }

    /** Converts the body, or throws 422 for a missing or malformed field. */
    public MessageSubmission toSubmission(RoomId room, UserId sender, ProfileStore profiles) {
      List<FileId> files = RequestFields.files(fileIds);
      if (files.size() > Attachment.MAX_PER_MESSAGE) {
        throw ApiException.invalid(
            "file_ids must have at most " + Attachment.MAX_PER_MESSAGE + " items");
      }
      if (forward != null) {
        RequestFields.seq(forward.seq(), "forward.seq");
      }
      return new MessageSubmission(
          room,
          RequestFields.clientId(RequestFields.required(clientId, "client_id")),
          messageType,
          files.isEmpty() && forward == null
              ? RequestFields.required(content, "content")
              : Objects.requireNonNullElse(content, ""),
          placement(),
          files,
          parseButtons(sender, profiles),
          parseOptions());
    }

    private SendOptions parseOptions() {
      try {
        return SendOptionsParser.parse(
            poll, confirm, forward, RequestFields.data(data), request, note);
      } catch (InvalidFieldException e) {
        throw ApiException.invalid(String.valueOf(e.getMessage()));
      }
    }

    private List<Button> parseButtons(UserId sender, ProfileStore profiles) {
      List<Button> parsed = RequestFields.buttons(buttons);
      if (!parsed.isEmpty() && !profiles.getProfile(sender).bot()) {
        throw ApiException.invalid("Only bots can send messages with buttons.");
      }
      return parsed;
    }

    Placement placement() {
      return new Placement(
          quoteSeq == null ? null : RequestFields.seq(quoteSeq, "quote_seq"),
          threadSeq == null ? null : RequestFields.seq(threadSeq, "thread_seq"),
          Boolean.TRUE.equals(inRoom),
          Boolean.TRUE.equals(quiet));
    }
  }

  record SendMessageResponse(String clientId, String status, Instant timestamp) {}

  private ApiResponse send(ApiRequest request) {
    RoomId room = request.roomInPath();
    SendMessageRequest body = SendMessageRequest.read(request);
    String clientText = RequestFields.required(body.clientId(), "client_id");
    MessageSubmission submission = body.toSubmission(room, request.userId(), profiles);
    Instant accepted =
        request.caller().isBackend()
            ? submitter.sendAsBackend(submission, request.userId())
            : submitter.send(submission, request.userId());
    return ApiResponse.accepted(new SendMessageResponse(clientText, "accepted", accepted));
  }
}
