package io.kodama.feature.search;

import static io.kodama.core.rest.Permission.READ;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.rest.Routes;
import io.kodama.core.store.MessageChangeStore;
import io.kodama.feature.search.CloseMatchVerifier.CloseMatch;
import io.kodama.feature.search.CloseMatchVerifier.FileMatch;
import io.kodama.feature.search.SearchService.ClosePage;
import io.kodama.feature.search.SearchService.Order;
import io.kodama.feature.search.SearchService.Page;
import io.kodama.feature.search.index.SearchQuery;
import io.kodama.feature.search.index.SearchQueryParser;
import io.kodama.feature.search.index.SearchUser;
import io.kodama.model.FoldedText.Span;
import io.kodama.model.Message;
import io.kodama.platform.capacity.Cancellation;
import io.kodama.platform.capacity.FairShare;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.InstantSource;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Full-text search of messages. */
record SearchRoutes(
    SearchService service, MessageChangeStore changes, FairShare share, InstantSource clock)
    implements Routes {

  private static final int MAX_QUERY_LENGTH = 1_000;
  private static final Duration RETRY_AFTER = Duration.ofSeconds(30);

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", "/search", READ, this::searchAsUser)
            .expensive(share, SearchLimits.DEADLINE));
  }

  /** The requester of an MCP call is only an address. */
  private ApiResponse searchAsUser(ApiRequest request) {
    var user = new SearchUser(request.userId().toString(), Cancellation.current());
    return user.call(() -> search(request));
  }

  @JsonInclude(JsonInclude.Include.NON_NULL)
  record SearchResponse(
      List<SearchHit> messages,
      @Nullable List<SearchHit> closeMatches,
      @Nullable List<SearchHit> threads,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<SearchHit> context,
      @Nullable String nextCursor,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean incomplete) {}

  record SearchHit(
      @JsonUnwrapped Message message,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<List<Integer>> matches,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<FileHit> fileMatches,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Long contextSeq) {}

  @JsonInclude(JsonInclude.Include.NON_NULL)
  record FileHit(
      String fileId, String excerpt, List<List<Integer>> matches, @Nullable Integer page) {

    static FileHit of(FileMatch match) {
      Excerpt excerpt = match.excerpt();
      return new FileHit(
          match.file().toString(), excerpt.text(), ranges(excerpt.matches()), match.page());
    }
  }

  private ApiResponse search(ApiRequest request) {
    String text = RequestFields.required(request.queryText("q", MAX_QUERY_LENGTH), "q");
    SearchQuery query =
        SearchQueryParser.parse(
            text, parseTimeZone(request.queryText("time_zone")), clock.instant());
    if (query.isEmpty()) {
      throw ApiException.invalid("q must contain a search term or filter");
    }
    Order order = parseOrder(request.queryText("sort"));
    SearchService scope = request.queryFlag("preview") ? service.withPreviews() : service;

    boolean close = request.queryFlag("close");
    String cursor = request.queryText("cursor");
    int limit = request.limit(200, 50);
    try {
      if (!close) {
        Page page = scope.search(request.userId(), query, order, cursor, limit);
        return ApiResponse.ok(
            new SearchResponse(
                toHits(request, page),
                null,
                null,
                List.of(),
                page.nextCursor(),
                !page.isComplete()));
      }
      boolean isFirst = cursor == null;
      ClosePage page = scope.searchClose(request.userId(), query, order, cursor, isFirst, limit);
      return ApiResponse.ok(
          new SearchResponse(
              toHits(request, page.exact()),
              toHits(request, page.close()),
              toHits(request, page.threads()),
              toHits(request, page.context()),
              page.exact().nextCursor(),
              !page.isComplete()));
    } catch (IOException e) {
      // SearchIndexManager or ClusterIndexes logs the cause.
      throw unavailable();
    }
  }

  private List<SearchHit> toHits(ApiRequest request, Page page) {
    return toHits(
        request,
        page.found().stream()
            .map(found -> new CloseMatch(found.message(), found.matches()))
            .toList());
  }

  private List<SearchHit> toHits(ApiRequest request, List<CloseMatch> found) {
    List<Message> messages = found.stream().map(CloseMatch::message).toList();
    List<SearchHit> hits = new ArrayList<>();
    for (Message message : changes.withOwnReactions(request.viewer(), messages)) {
      CloseMatch match = found.get(hits.size());
      CloseMatch context = match.context();
      hits.add(
          new SearchHit(
              message,
              ranges(match.matches()),
              match.files().stream().map(FileHit::of).toList(),
              context == null ? null : context.message().seq()));
    }
    return hits;
  }

  private static List<List<Integer>> ranges(List<Span> spans) {
    return spans.stream().map(span -> List.of(span.from(), span.to())).toList();
  }

  private static Order parseOrder(@Nullable String sort) {
    return switch (sort) {
      case null -> Order.NEWEST;
      case "newest" -> Order.NEWEST;
      case "best" -> Order.BEST;
      default -> throw ApiException.invalid("sort must be newest or best");
    };
  }

  private static ZoneId parseTimeZone(@Nullable String name) {
    try {
      return name == null ? ZoneOffset.UTC : ZoneId.of(name);
    } catch (DateTimeException e) {
      throw ApiException.invalid("time_zone must be an IANA time zone such as Asia/Tokyo");
    }
  }

  private static ApiException unavailable() {
    return ApiException.busy("Search is temporarily unavailable. Try again later.", RETRY_AFTER);
  }
}
