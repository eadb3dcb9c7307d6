package io.kodama.core.api;

import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.Person;
import io.kodama.app.api.Reply;
import io.kodama.core.ingest.IngestLog;
import io.kodama.core.intake.EntranceContractTest;
import io.kodama.core.intake.EntranceContractTest.Answer.Kind;
import io.kodama.core.rest.ApiSettings;
import io.kodama.core.store.PageRange;
import io.kodama.core.store.RoomHead;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.platform.config.Rate;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;

class HttpEntranceIT extends EntranceContractTest {

  private static final Rate MANY = Rate.perSecond(1_000_000, 1_000_000);

  private final ApiFixture api = ApiFixture.shared();

  @Override
  protected Entrance open() {
    return new Http(api.person());
  }

  @Override
  protected Entrance open(Rate messages, UnaryOperator<IngestLog> front) {
    ApiSettings settings = ApiFixture.settings(MANY, MANY, messages, 8);
    return new Http(api.person().at(api.serve(settings, front, MAX_QUEUE_DELAY)));
  }

  private final class Http implements Entrance {

    private final Person author;

    Http(Person author) {
      this.author = author;
    }

    @Override
    public RoomId ownRoom() {
      return api.group(author);
    }

    @Override
    public RoomId foreignRoom() {
      return api.group(api.person());
    }

    @Override
    public Answer send(Sent message) {
      Reply reply = author.post("/rooms/" + message.roomId() + "/messages", message.fields());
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
      return new Answer(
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
      return api.messages.page(room, new PageRange.Newest(), 100, RoomHead.START).messages();
    }

    @Override
    public void close() {}
  }
}
