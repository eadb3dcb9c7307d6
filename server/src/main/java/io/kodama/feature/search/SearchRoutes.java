package io.kodama.feature.search;

import static io.kodama.core.rest.Permission.READ;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.kodama.core.protocol.PageSize;
import io.kodama.core.rest.Answer;
import io.kodama.core.rest.Call;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Fields;
import io.kodama.core.rest.Problem;
import io.kodama.core.rest.Routes;
import io.kodama.core.store.ChangeStore;
import io.kodama.feature.search.Finder.Found;
import io.kodama.feature.search.Finder.Order;
import io.kodama.feature.search.Finder.Page;
import io.kodama.feature.search.index.QueryReader;
import io.kodama.feature.search.index.SearchQuery;
import io.kodama.model.Message;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.InstantSource;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Full-text search of messages. */
public final class SearchRoutes implements Routes {

  private static final Logger LOG = LoggerFactory.getLogger(SearchRoutes.class);
  private static final int LONGEST = 1_000;
  private static final Duration RETRY = Duration.ofSeconds(30);

  private final Optional<Finder> finder;
  private final ChangeStore changes;
  private final InstantSource clock;

  /**
   * @param finder empty if this server has no search index
   */
  public SearchRoutes(Optional<Finder> finder, ChangeStore changes, InstantSource clock) {
    this.finder = finder;
    this.changes = changes;
    this.clock = clock;
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(Endpoint.of("GET", "/search", READ, this::search));
  }

  record Hits(
      List<Fitting> messages,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String nextCursor,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean incomplete) {}

  record Fitting(
      @JsonUnwrapped Message message,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<List<Integer>> matches) {}

  private Answer search(Call call) {
    String text = Fields.required(call.text("q", LONGEST), "q");
    SearchQuery query = QueryReader.read(text, zone(call.text("time_zone")), clock.instant());
    if (query.isEmpty()) {
      throw Problem.invalid("q holds nothing to look for");
    }
    Order order = order(call.text("sort"));
    Finder open = finder.orElseThrow(SearchRoutes::away);
    try {
      return Answer.ok(
          hits(
              call,
              open.find(call.userId(), query, order, call.text("cursor"), call.limit(200, 50))));
    } catch (IOException e) {
      LOG.atError().setCause(e).log("the search index cannot be read");
      throw away();
    }
  }

  /** Returns as much of the page as fits into a response. */
  private Hits hits(Call call, Page page) {
    List<Found> found = page.found();
    List<Message> messages =
        PageSize.first(found.stream().map(Found::message).toList(), PageSize.MAX_BYTES);
    List<Fitting> fitting = new ArrayList<>();
    for (Message message : changes.seenBy(call.userId(), messages)) {
      fitting.add(new Fitting(message, places(found.get(fitting.size()))));
    }
    boolean isCut = fitting.size() < found.size();
    return new Hits(
        fitting,
        isCut ? found.get(fitting.size() - 1).cursor() : page.nextCursor(),
        !page.isComplete());
  }

  private static List<List<Integer>> places(Found found) {
    return found.matches().stream().map(span -> List.of(span.from(), span.to())).toList();
  }

  private static Order order(@Nullable String sort) {
    return switch (sort) {
      case null -> Order.NEWEST;
      case "newest" -> Order.NEWEST;
      case "best" -> Order.BEST;
      default -> throw Problem.invalid("sort is newest or best");
    };
  }

  private static ZoneId zone(@Nullable String name) {
    try {
      return name == null ? ZoneOffset.UTC : ZoneId.of(name);
    } catch (DateTimeException e) {
      throw Problem.invalid("time_zone must be one of IANA's, such as Asia/Tokyo");
    }
  }

  private static Problem away() {
    return Problem.busy("this server cannot search now", RETRY);
  }
}
