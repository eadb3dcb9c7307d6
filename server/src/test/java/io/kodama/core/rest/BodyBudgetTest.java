package io.kodama.core.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kodama.core.rest.BodyBudget.Body;
import io.kodama.platform.capacity.OverloadException;
import io.kodama.platform.capacity.OverloadException.Reason;
import io.kodama.platform.capacity.Requester;
import io.kodama.platform.capacity.TestRequester;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

class BodyBudgetTest {
  private static final int MIB = 1 << 20;
  private static final String LONG_MESSAGE = "森".repeat(10_000);

  private final BodyBudget budget = new BodyBudget(128 * MIB, Duration.ZERO);
  private final Requester ann = new TestRequester("ann");
  private final Requester bob = new TestRequester("bob");

  private Body open(Permission permission) {
    return budget.open(
        Endpoint.of("POST", "/", permission, _ -> ApiResponse.noContent()), "192.0.2.1");
  }

  private Body receive(Permission permission, String text) {
    Body body = open(permission);
    Buffer bytes = Buffer.buffer(text);
    body.begin(bytes.length(), () -> {});
    body.append(bytes);
    return body;
  }

  private static void assertOverShare(ThrowingCallable call) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(
            OverloadException.class, e -> assertThat(e.reason()).isEqualTo(Reason.OVER_SHARE));
  }

  @Test
  void shouldEvictStalledBodiesInFavorOfANewOne() {
    List<Body> stalled =
        Stream.generate(() -> receive(Permission.PUBLIC, " ".repeat(200_000))).limit(40).toList();

    assertThat(receive(Permission.WRITE, LONG_MESSAGE).take(ann)).hasToString(LONG_MESSAGE);
    assertThatThrownBy(() -> stalled.getFirst().take(bob)).hasMessageStartingWith("BUSY");
  }

  @Test
  void shouldRejectOnlyTheSenderOfExpensiveBodies() {
    String expensive = "{".repeat(Endpoint.DEFAULT_MAX_BODY_BYTES);
    try (Body first = receive(Permission.WRITE, expensive)) {
      first.take(ann);
      assertOverShare(() -> receive(Permission.WRITE, expensive).take(ann));
      receive(Permission.WRITE, "森".repeat(4_100)).take(ann);
      receive(Permission.WRITE, LONG_MESSAGE).take(bob);
      receive(Permission.ADMIN_MANAGE, "{".repeat(100_000)).take(ann);
    }
    receive(Permission.WRITE, expensive).take(ann);
  }

  @Test
  void shouldAdmitOneLargeBodyOfEachSize() {
    try (Body first = open(Permission.ADMIN_MANAGE)) {
      first.reserveLarge(ann, 16 * MIB);
      assertOverShare(() -> open(Permission.ADMIN_MANAGE).reserveLarge(ann, MIB));
      open(Permission.ADMIN_MANAGE).reserveLarge(bob, 300_000);
    }
    open(Permission.ADMIN_MANAGE).reserveLarge(ann, 16 * MIB);
  }

  @Test
  void shouldRejectByCostAndNotBySize() {
    receive(Permission.ADMIN_MANAGE, "\"18236051738624\",".repeat(100_000)).take(ann);
    assertThatThrownBy(() -> receive(Permission.ADMIN_MANAGE, "{},".repeat(300_000)).take(bob))
        .hasMessageStartingWith("TOO_LARGE");
  }
}
