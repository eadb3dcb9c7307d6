package io.kodama.app.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.encoder.JsonEncoder;
import ch.qos.logback.classic.spi.LoggingEvent;
import io.kodama.feature.email.Mailer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class LogRedactorTest {
  private static final String TEMPLATE = "Failed to send an email; will retry: {}";

  private final LogRedactor redactor = new LogRedactor();

  @Test
  void shouldDropQuotedTextEvenIfItLooksLikeALog() {
    String log =
        """
        2026-05-01 12:00:00.000Z WARN  Mailer    Failed to send an email; will retry: planted key="planted"
        java.io.IOException: planted
        planted
        2026-05-01 12:00:01.000+09:00 ERROR planted planted
        com.planted.PlantedException: planted
        \tat com.planted.Main.run(Main.java:1)
        \tat java.base/java.lang.Thread.planted(Planted.java:12)
        {"level":"planted"}
        {planted
        Caused by: org.postgresql.util.PSQLException: Failing row contains (planted)
        """;

    assertThat(log.lines().flatMap(redactor::server))
        .containsExactly(
            "2026-05-01 12:00:00.000Z WARN Mailer " + TEMPLATE,
            "java.io.IOException",
            "2026-05-01 12:00:01.000+09:00 ERROR (omitted)",
            "\tat java.lang.Thread:12",
            "Caused by: org.postgresql.util.PSQLException");
  }

  @Test
  void shouldRedactJsonLog() {
    JsonEncoder encoder = new JsonEncoder();
    encoder.setWithFormattedMessage(true);
    LoggingEvent event =
        new LoggingEvent(
            "",
            (Logger) LoggerFactory.getLogger(Mailer.class),
            Level.WARN,
            TEMPLATE,
            new IllegalStateException("planted", new IOException("planted")),
            new Object[] {"planted"});

    assertThat(redactor.server(new String(encoder.encode(event), StandardCharsets.UTF_8)).toList())
        .asString()
        .contains("WARN Mailer " + TEMPLATE, "java.io.IOException", "LogRedactorTest:")
        .doesNotContain("planted");
  }
}
