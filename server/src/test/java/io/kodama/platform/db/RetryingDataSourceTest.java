package io.kodama.platform.db;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.kodama.platform.config.DbConfig;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetryingDataSourceTest {

  @ParameterizedTest
  @CsvSource({"2, 10", "30, 30"})
  void shouldAllowSlowLoginWithoutDelayingShutdown(int poolSeconds, int loginSeconds) {
    DbConfig config =
        new DbConfig(
            "jdbc:postgresql://127.0.0.1:1/chat", "kodama", "", 1, Duration.ofSeconds(poolSeconds));
    RetryingDataSource dataSource = new RetryingDataSource(config, "db.url");
    HikariConfig pool = ConnectionPool.hikariConfig(config, dataSource, "test");
    pool.setMinimumIdle(0); // opens no connection

    new HikariDataSource(pool).close();

    assertThat(dataSource.getUrl()).contains("loginTimeout=" + loginSeconds);
    assertThat(dataSource.getLoginTimeout()).isEqualTo(poolSeconds);
  }
}
