package io.kodama.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.CurrentCluster;
import io.kodama.client.frame.Message;
import io.kodama.local.ClusterComponent;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Lets two API servers send the same repeating messages, and kills each while they do. */
@ExtendWith(DeploymentResolver.class)
@Tag("system")
@Tag("cluster")
@Order(CurrentCluster.FAULTS)
@Requires({Program.NGINX, Program.POSTGRESQL, Program.RABBITMQ, Program.REDIS})
class ClusterRepeatIT {

  private static final int SERIES = 400;

  private final Deployment.Cluster cluster;
  private final TestUsers team;
  private final String room;

  ClusterRepeatIT(Deployment.Cluster cluster) {
    this.cluster = cluster;
    this.team = TestUsers.of(cluster, 1);
    this.room = team.group();
  }

  private String sql(String statement) {
    return cluster
        .parts()
        .postgres()
        .sql(statement.replace("$room", room), Duration.ofMinutes(1))
        .strip();
  }

  private int count(String condition) {
    return Integer.parseInt(
        sql("SELECT count(*) FROM scheduled_messages WHERE room_id = $room AND " + condition));
  }

  /** Puts the series three days behind the clock. */
  private void rewind() {
    sql(
        """
        UPDATE scheduled_messages SET state = 'waiting', send_at = now() - interval '3 days', due_at = now(),
          repeat_after = now() - interval '4 days', repeat_date = NULL WHERE room_id = $room AND series_id IS NULL
        """);
  }

  private void killWhileSending(String name) {
    ClusterComponent server = cluster.parts().component(name);
    await().pollInterval(Duration.ofMillis(10)).until(() -> count("series_id IS NOT NULL") > 0);
    server.kill();
    try {
      await().until(() -> count("state = 'sent'") == SERIES && count("due_at <= now()") == 0);
    } finally {
      server.start();
    }
  }

  @Test
  void shouldSendEachOccurrenceOnceAcrossCrashesAndARestore() {
    String time = Instant.now().plus(Duration.ofHours(12)).toString().substring(11, 16);
    sql(
        """
        INSERT INTO scheduled_messages (room_id, user_id, client_id, send_at, state, file_ids, body)
        SELECT $room, %s, id, now(), 'failed', '{}', jsonb_build_object('client_id', id, 'content', n::text, 'repeat',
          '{"kind": "weekly", "days": [1, 2, 3, 4, 5, 6, 7], "time": "%s", "time_zone": "UTC", "start_date": "2020-01-01"}'::jsonb)
        FROM (SELECT n, gen_random_uuid() AS id FROM generate_series(1, %d) n) series
        """
            .formatted(team.user(0).userId(), time, SERIES));
    rewind();
    killWhileSending("api-1");

    // The table forgets that the occurrences were sent, and the same time passes again.
    sql("DELETE FROM scheduled_messages WHERE room_id = $room AND series_id IS NOT NULL");
    rewind();
    killWhileSending("api-2");

    assertThat(count("series_id IS NOT NULL")).isEqualTo(SERIES);
    assertThat(count("state = 'waiting' AND due_at > now()")).isEqualTo(SERIES);
    await()
        .ignoreExceptions()
        .untilAsserted(
            () ->
                assertThat(team.history(team.user(0), room))
                    .extracting(Message::content)
                    .containsExactlyInAnyOrderElementsOf(
                        IntStream.rangeClosed(1, SERIES).mapToObj(Integer::toString).toList()));
  }
}
