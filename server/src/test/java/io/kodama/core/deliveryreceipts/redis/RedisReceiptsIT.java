package io.kodama.core.deliveryreceipts.redis;

import io.kodama.core.deliveryreceipts.DeliveryReceipts;
import io.kodama.core.deliveryreceipts.DeliveryReceiptsContractTest;
import io.kodama.local.RedisServer;
import io.kodama.platform.redis.ManualTime;
import io.kodama.platform.redis.RedisClients;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
@Requires(Program.REDIS)
class RedisReceiptsIT extends DeliveryReceiptsContractTest {

  private static RedisServer server;
  private final ManualTime time = new ManualTime();
  private final RedisClients redis;
  private final RedisDeliveryReceipts receipts;

  RedisReceiptsIT() {
    redis = time.connect(server.uri());
    receipts = new RedisDeliveryReceipts(redis, InstantSource.system());
  }

  @BeforeAll
  static void startRedis(@TempDir Path folder) {
    server = RedisServer.temporary(folder);
    server.start();
  }

  @AfterAll
  static void stopRedis() {
    server.close();
  }

  @AfterEach
  void stop() {
    receipts.close();
    redis.close();
  }

  @Override
  protected DeliveryReceipts receipts() {
    return receipts;
  }

  @Override
  protected void flushDevices() {
    time.advance(Duration.ofSeconds(5));
  }

  @Override
  protected void flush() {
    time.advance(Duration.ofMillis(200));
  }
}
