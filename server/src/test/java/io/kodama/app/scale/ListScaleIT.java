package io.kodama.app.scale;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.SharedRows;
import io.kodama.app.scale.CountingDatabase.Reads;
import io.kodama.app.scale.ListRequests.Request;
import io.kodama.app.scale.Organization.Measurement;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Calls every list operation in two organizations, one ten times as large as the other, and logs
 * what PostgreSQL reads. {@code -Dkodama.test.accounts=50000} sets the larger size, and also
 * combines each filter with each sort order.
 */
@Tag("system")
class ListScaleIT {

  private static final int ACCOUNTS = Integer.getInteger("kodama.test.accounts", 5_000);
  private static final double MAX_GROWTH = 2.5;

  /** Pages shrink with the organization, so that their cost hides no scan. */
  private static final int PAGE_SIZE = ACCOUNTS / 1_000;

  /** PostgreSQL scans a table of a few pages instead of its index. */
  private static final Reads TOLERANCE = new Reads(10, 100);

  /** What a pass may add: 3,000 buffers at 50,000 accounts, and the upper levels of indexes. */
  private static final long PASS_BUFFERS = 3_000L * ACCOUNTS / 50_000 + 100;

  /** The requests that may make one pass, as patterns of their names, with the reason. */
  private static final Map<String, String> PASSES = SharedRows.LIST_PASSES.map();

  /** One pass over the sessions, and one over the users, who all match this query. */
  private static final String TWO_PASSES = "me /admin/users\\?sort=last_seen&query=account.*";

  /** The operations that return no items here, with the reason. */
  private static final Map<String, String> EMPTY = SharedRows.EMPTY_LISTS.map();

  /** The tables that lists read and that do not grow here, with the reason. */
  private static final Map<String, String> FIXED_TABLES = SharedRows.FIXED_TABLES.map();

  private record Comparison(String operation, String name, Measurement small, Measurement large) {

    /** A list without pages may also grow with its response. */
    double allowedGrowth() {
      return Math.max(MAX_GROWTH, 1.25 * large.items() / Math.max(1, small.items()));
    }

    boolean isFlat() {
      return large.total().buffers()
              <= allowedGrowth() * small.total().buffers() + TOLERANCE.buffers()
          && large.total().rows() <= allowedGrowth() * small.total().rows() + TOLERANCE.rows();
    }

    boolean isAllowedPass() {
      return PASSES.keySet().stream().anyMatch(name::matches)
          && large.total().buffers()
              <= small.total().buffers() + (name.matches(TWO_PASSES) ? 2 : 1) * PASS_BUFFERS;
    }

    @Override
    public String toString() {
      return "%s: %d to %d buffers, %d to %d rows, %d to %d items"
          .formatted(
              name,
              small.total().buffers(),
              large.total().buffers(),
              small.total().rows(),
              large.total().rows(),
              small.items(),
              large.items());
    }
  }

  private static final List<Comparison> COMPARISONS = new ArrayList<>();
  private static Organization small;
  private static Organization large;

  @BeforeAll
  static void callLists() {
    var loading = CompletableFuture.supplyAsync(() -> new Organization(ACCOUNTS / 10));
    large = new Organization(ACCOUNTS);
    small = loading.join();
    for (Request request : ListRequests.all(ACCOUNTS > 5_000)) {
      compare("me", request);
      if (!request.target().startsWith("/admin/")) {
        compare("guest", request);
      }
    }
    COMPARISONS.forEach(
        each -> System.out.println(each + (each.isFlat() ? "" : " " + each.large().tables())));
  }

  /** Compares the first page and, if both organizations have one, the second. */
  private static void compare(String caller, Request request) {
    Request first =
        request.maxLimit() == 0
            ? request
            : request.with("limit=" + Math.min(PAGE_SIZE, request.maxLimit()));
    String name = caller + " " + request.target();
    Measurement few = small.get(caller, first.target());
    Measurement many = large.get(caller, first.target());
    COMPARISONS.add(new Comparison(request.operation(), name, few, many));
    if (hasNextPage(few) && hasNextPage(many)) {
      COMPARISONS.add(
          new Comparison(
              request.operation(),
              name + " page 2",
              small.get(caller, nextPage(first, few)),
              large.get(caller, nextPage(first, many))));
    }
  }

  private static boolean hasNextPage(Measurement page) {
    return page.response().json().hasNonNull("next_cursor");
  }

  private static String nextPage(Request request, Measurement page) {
    String cursor = page.response().text("next_cursor");
    return request.with("cursor=" + URLEncoder.encode(cursor, StandardCharsets.UTF_8)).target();
  }

  @Test
  void shouldNotReadMuchMoreWithTenTimesTheData() {
    assertThat(COMPARISONS).filteredOn(each -> !each.isFlat() && !each.isAllowedPass()).isEmpty();
  }

  @Test
  void shouldAnswerEveryRequestOfTheAdministrator() {
    assertThat(COMPARISONS)
        .filteredOn(each -> each.name().startsWith("me ") && !EMPTY.containsKey(each.operation()))
        .filteredOn(
            each ->
                each.small().response().status() != 200 || each.large().response().status() != 200)
        .extracting(each -> each.name() + " " + each.large().response().body())
        .isEmpty();
  }

  @Test
  void shouldFillEveryList() {
    Set<String> empty =
        COMPARISONS.stream()
            .map(Comparison::operation)
            .collect(Collectors.toCollection(TreeSet::new));
    COMPARISONS.stream()
        .filter(each -> each.small().items() > 0 && each.large().items() > 0)
        .forEach(each -> empty.remove(each.operation()));

    assertThat(empty)
        .as("fill the list in the feature's organization.sql")
        .isEqualTo(EMPTY.keySet());
  }

  @Test
  void shouldGrowEveryTableThatAListReads() {
    Set<String> fixed =
        COMPARISONS.stream()
            .flatMap(each -> each.large().tables().keySet().stream())
            .filter(table -> large.countRows(table) <= 5 * small.countRows(table))
            .collect(Collectors.toCollection(TreeSet::new));

    assertThat(fixed)
        .as("fill the table in the feature's organization.sql")
        .isSubsetOf(FIXED_TABLES.keySet());
  }

  static Stream<Object[]> listOrders() {
    return SharedRows.LIST_ORDERS.lines().stream().map(row -> row.split(" [|] ", 4));
  }

  /** These lists choose between several indexes, which only a filled database exercises. */
  @ParameterizedTest
  @MethodSource("listOrders")
  void shouldPageLikeAPlainQuery(String target, String list, String field, String query) {
    Request request =
        new Request(list, target, 0).with("limit=" + (list.equals("entries") ? 90 : 45));
    List<String> items = new ArrayList<>();
    Measurement page = small.get("me", request.target());
    items.addAll(page.response().fieldValues(list, field));
    while (hasNextPage(page)) {
      page = small.get("me", nextPage(request, page));
      items.addAll(page.response().fieldValues(list, field));
    }

    assertThat(items).isNotEmpty().isEqualTo(small.select(query));
  }
}
