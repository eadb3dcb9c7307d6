package io.kodama.feature.summaries;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.api.RoomAccess;
import io.kodama.core.audit.Exemption;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Permission;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.rest.Routes;
import io.kodama.core.store.RoomStore.Membership;
import io.kodama.feature.models.ChatModel;
import io.kodama.feature.models.LanguageTags;
import io.kodama.feature.models.ModelException;
import io.kodama.feature.models.ModelResults;
import io.kodama.feature.models.Models;
import io.kodama.feature.summaries.ConversationReader.Conversation;
import io.kodama.model.RoomId;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Future.State;
import org.jspecify.annotations.Nullable;

/** Summarizes a thread or a range of a room's messages. */
record SummaryRoutes(
    ConversationReader reader, RoomAccess access, Models models, ModelResults<Answer> answers)
    implements Routes {

  record SummaryRequest(
      @Nullable String language,
      @Nullable Long threadSeq,
      @Nullable Long afterSeq,
      @Nullable Long upToSeq) {}

  @JsonInclude(JsonInclude.Include.NON_NULL)
  record Summary(
      String status,
      long upToSeq,
      int messageCount,
      boolean truncated,
      @Nullable Integer percent,
      @Nullable List<Point> points) {}

  /**
   * @param seq the thread's root, or the exclusive start of the room's range
   */
  private record Query(String language, boolean isThread, long seq, long upToSeq) {
    Query upTo(long lastSeq) {
      return new Query(language, isThread, seq, Math.min(upToSeq, lastSeq));
    }
  }

  /** A response, and the model calls that it lacks. */
  private record Step(Summary summary, List<CompletableFuture<Answer>> calls) {}

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("POST", "/rooms/:room_id/summaries", Permission.READ, this::summarize)
            .notAudited(Exemption.READ_ONLY));
  }

  private ApiResponse summarize(ApiRequest request) {
    Query query = parse(request.body(SummaryRequest.class));
    try {
      Step step = advance(request, query);
      if (step.calls().isEmpty()) {
        return ApiResponse.ok(step.summary());
      }
      answers.awaitBriefly(step.calls());
      step.calls().stream()
          .filter(call -> call.state() == State.FAILED)
          .forEach(CompletableFuture::join);
      // During the wait, the reader may have left the room, and messages may have been deleted.
      return ApiResponse.ok(advance(request, query.upTo(step.summary().upToSeq())).summary());
    } catch (ModelException failure) {
      throw failure.toApiException();
    } catch (CompletionException failure) {
      throw switch (failure.getCause()) {
        case ModelException cause -> cause.toApiException();
        case ApiException cause -> cause;
        case null, default -> failure;
      };
    }
  }

  private Step advance(ApiRequest request, Query requested) {
    RoomId room = request.roomInPath();
    Membership member = access.requireMember(room, request.userId());
    ChatModel model = models.chat(request, room);
    Query query = requested.upTo(member.head().seq());
    long upToSeq = query.upToSeq();
    Conversation read = read(request, member, query);
    int maxPoints = model.fits("", "", 2_500) ? 7 : 3; // leaves most of the context to the input
    Summarizer summarizer =
        new Summarizer(
            new Splitter(part -> fits(model, new Prompt(query.language(), maxPoints, part))),
            part -> {
              Prompt prompt = new Prompt(query.language(), maxPoints, part);
              List<?> key = List.of(room, prompt.instructions(), prompt.input());
              return answers.get(
                  request.userId(),
                  key,
                  () -> {
                    ModelResults.cancelUnless(() -> isCurrent(request, query, read));
                    return ask(model, prompt);
                  });
            });
    int count = read.entries().size();
    return switch (summarizer.advance(read.entries())) {
      case Summarizer.Done(var points) ->
          new Step(new Summary("done", upToSeq, count, read.truncated(), null, points), List.of());
      case Summarizer.Pending(var calls, int percent) ->
          new Step(new Summary("pending", upToSeq, count, read.truncated(), percent, null), calls);
    };
  }

  private Conversation read(ApiRequest request, Membership member, Query query) {
    return query.isThread()
        ? reader.readThread(member, request.viewer(), query.seq(), query.upToSeq())
        : reader.readRoom(member, request.viewer(), query.seq(), query.upToSeq());
  }

  private boolean isCurrent(ApiRequest request, Query query, Conversation earlier) {
    RoomId room = request.roomInPath();
    var _ = models.chat(request, room);
    return read(request, access.requireMember(room, request.userId()), query).equals(earlier);
  }

  private static boolean fits(ChatModel model, Prompt prompt) {
    return model.fits(prompt.instructions(), prompt.input(), prompt.maxOutputTokens());
  }

  private static Answer ask(ChatModel model, Prompt prompt) {
    List<Point> points;
    try {
      points =
          prompt.pointsIn(
              model.complete(
                  prompt.instructions(),
                  prompt.input(),
                  prompt.schema(),
                  prompt.maxOutputTokens()));
    } catch (ModelException failure) {
      if (failure.reason() == ModelException.Reason.TOO_LONG) {
        return new Answer.TooLong();
      }
      throw failure;
    }
    if (points.isEmpty()) {
      // Accepting this would silently omit the part from the summary.
      throw new ModelException(
          ModelException.Reason.BAD_ANSWER, "The model's summary cites none of the messages.");
    }
    return new Answer.Points(points);
  }

  private static Query parse(SummaryRequest body) {
    boolean isThread = body.threadSeq() != null;
    if (isThread == (body.afterSeq() != null)) {
      throw ApiException.invalid("Send either thread_seq or after_seq.");
    }
    return new Query(
        LanguageTags.require(body.language()).getDisplayName(Locale.ENGLISH),
        isThread,
        isThread
            ? RequestFields.seq(body.threadSeq(), "thread_seq")
            : RequestFields.seq(body.afterSeq(), "after_seq"),
        body.upToSeq() == null ? Long.MAX_VALUE : RequestFields.seq(body.upToSeq(), "up_to_seq"));
  }
}
