package io.kodama.platform.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.Security;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class HostLookupTest {

  private static final InetAddress[] HERE = {InetAddress.getLoopbackAddress()};

  private final CountDownLatch answer = new CountDownLatch(1);
  private final AtomicInteger asked = new AtomicInteger();

  private InetAddress[] resolve(String host) throws UnknownHostException {
    asked.incrementAndGet();
    if (host.equals("silent")) {
      try {
        answer.await();
      } catch (InterruptedException e) {
        throw new AssertionError(e);
      }
    }
    if (host.equals("unknown")) {
      throw new UnknownHostException(host);
    }
    return HERE;
  }

  private HostLookup lookup(Duration patience) {
    return new HostLookup(this::resolve, patience);
  }

  @AfterEach
  void answer() {
    answer.countDown();
  }

  @Test
  void shouldFindWhatThereIsAndSayWhatThereIsNot() throws UnknownHostException {
    HostLookup lookup = lookup(Duration.ofMinutes(1));
    assertThat(lookup.find("here")).isEqualTo(HERE);
    assertThatThrownBy(() -> lookup.find("unknown")).isInstanceOf(UnknownHostException.class);
  }

  @Test
  void shouldNotWaitForANameThatNobodyAnswersFor() throws UnknownHostException {
    HostLookup lookup = lookup(Duration.ofMillis(20));
    lookup.begin(List.of("silent", "here"));
    for (int i = 0; i < 3; i++) {
      assertThatThrownBy(() -> lookup.find("silent")).hasMessageContaining("no name server");
    }
    assertThat(asked).as("the same question goes on").hasValueLessThanOrEqualTo(2);

    answer.countDown();
    await()
        .ignoreExceptionsInstanceOf(UnknownHostException.class)
        .untilAsserted(() -> assertThat(lookup.find("silent")).isEqualTo(HERE));
  }

  @Test
  void shouldNotRememberForLongThatAHostWasUnknown() {
    HostLookup.forgetUnknownHostsSoon();
    assertThat(Security.getProperty("networkaddress.cache.negative.ttl")).isEqualTo("1");
  }
}
