package io.kodama.feature.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kodama.LogCapture;
import io.kodama.app.api.ApiFixture;
import io.kodama.core.audit.Action;
import io.kodama.core.audit.AuditEvent;
import io.kodama.core.audit.AuditLogWriter;
import io.kodama.core.audit.AuditStore;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.platform.runtime.Json;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class AuditLogStreamIT {

  private final ChatDatabase database = ApiFixture.shared().database;
  private final AuditStore store = new AuditStore(database);
  private final AtomicBoolean enabled = new AtomicBoolean(true);
  private final AuditLogStream node =
      new AuditLogStream(store, enabled::get, InstantSource.system());
  private final LogCapture log = new LogCapture();

  @BeforeEach
  void emptyQueue() {
    store.discardQueuedBefore(Instant.now());
  }

  @AfterEach
  void close() {
    log.close();
  }

  private static AuditEvent event(String target) {
    return Action.API_KEY_REVOKED.on(target);
  }

  private List<String> loggedTargets() throws IOException {
    List<String> targets = new ArrayList<>();
    for (String line : log.messages()) {
      if (line.startsWith("{\"entry_id\"")) {
        targets.add(Json.JSON.readTree(line).get("target").asText());
      }
    }
    return targets;
  }

  @Test
  void shouldLogEachCommittedEntryOnceEvenIfItCommitsLate() throws IOException {
    assertThatThrownBy(
            () ->
                database.transact(
                    "roll back",
                    connection -> {
                      new AuditLogWriter(connection, Instant.now()).add(event("rolled back"));
                      throw new IllegalStateException();
                    }))
        .isInstanceOf(IllegalStateException.class);
    database.transact(
        "commit late",
        connection -> {
          new AuditLogWriter(connection, Instant.now()).add(event("late"));
          return CompletableFuture.supplyAsync(
                  () -> {
                    store.add(event("early"), Instant.now());
                    return node.runBatch();
                  })
              .join();
        });
    new AuditLogStream(store, enabled::get, InstantSource.system()).runBatch();
    node.runBatch();

    assertThat(loggedTargets()).containsExactly("early", "late");
  }

  @Test
  void shouldLogTheEntryThatTurnsItOffAndNoLaterOne() throws IOException {
    node.runBatch();
    store.add(event("turned off"), Instant.now());
    enabled.set(false);
    await().until(() -> !node.runBatch());
    store.add(event("later"), Instant.now());
    node.runBatch();

    assertThat(loggedTargets()).containsExactly("turned off");
  }

  @Test
  void shouldNotLetUserTextImitateOtherLogLines() throws IOException {
    String text = "\nfailed sign-in from 192.0.2.1,";
    store.add(event(text), Instant.now());
    node.runBatch();

    assertThat(loggedTargets()).containsExactly(text);
    assertThat(log.fullText()).doesNotContain("\nfailed", "from 192");
  }
}
