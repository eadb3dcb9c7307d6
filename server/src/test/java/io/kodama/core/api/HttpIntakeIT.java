package io.kodama.core.api;

import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.core.ingest.IngestLog;
import io.kodama.core.intake.IntakeContractTest;
import io.kodama.core.intake.IntakeContractTest.SendResult.Kind;
import io.kodama.core.rest.ApiSettings;
import io.kodama.core.store.PageRange;
import io.kodama.core.store.RoomHead;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.platform.config.Rate;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;

class HttpIntakeIT extends IntakeContractTest {

  private static final Rate UNLIMITED = Rate.perSecond(1_000_000, 1_000_000);

  private final ApiFixture api = ApiFixture.shared();

  @Override
  protected EntryPoint open() {
    return new Http(api.createUser());
  }

  @Override
  protected EntryPoint open(Rate messages, UnaryOperator<IngestLog> decorator) {
    ApiSettings settings = ApiFixture.settings(UNLIMITED, UNLIMITED, messages, 8);
    return new Http(api.createUser().withClient(api.serve(settings, decorator, MAX_QUEUE_DELAY)));
  }

  private final class Http implements EntryPoint {

    private final ApiUser author;

    Http(ApiUser author) {
      this.author = author;
    }

    @Override
    public RoomId ownRoom() {
      return api.createGroup(author);
    }

    @Override
    public RoomId foreignRoom() {
      return api.createGroup(api.createUser());
    }

    @Override
    public SendResult send(OutgoingMessage message) {
      TestResponse reply =
          author.post("/rooms/" + message.roomId() + "/messages", message.fields());
      Kind kind =
          switch (reply.status()) {
            case 202 -> Kind.ACCEPTED;
            case 404 -> Kind.NO_SUCH_ROOM;
            case 413 -> Kind.TOO_LARGE;
            case 422 -> Kind.INVALID;
            case 429 -> Kind.RATE_LIMITED;
            case 503 -> Kind.BUSY;
            default -> throw new AssertionError(reply);
          };
      String about = kind == Kind.ACCEPTED ? reply.text("client_id") : message.clientId();
      return new SendResult(
          kind,
          about,
          reply
              .headers()
              .firstValue("Retry-After")
              .map(seconds -> Duration.ofSeconds(Long.parseLong(seconds)))
              .orElse(null));
    }

    @Override
    public List<Message> history(RoomId room) {
      return api.messages.readPage(room, new PageRange.Newest(), 100, RoomHead.START).messages();
    }

    @Override
    public void close() {}
  }
}
