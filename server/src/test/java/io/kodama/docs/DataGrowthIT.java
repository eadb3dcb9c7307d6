package io.kodama.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.store.postgres.TestPostgres;
import io.kodama.releases.DatabaseDump;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class DataGrowthIT {

  @Test
  void shouldStateWhatLimitsEveryTable() throws IOException {
    try (ChatDatabase database = TestPostgres.migrated()) {
      assertThat(DataGrowthPage.names("Tables"))
          .as("the tables in docs/admin/data-growth.md")
          .containsExactlyInAnyOrderElementsOf(
              database.transact("list the tables", DatabaseDump::baseTables).keySet());
    }
  }
}
