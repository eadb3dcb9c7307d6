package io.kodama.platform.db.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.store.postgres.StoreFixture;
import io.kodama.core.store.postgres.TestPostgres;
import io.kodama.model.DraftBuilder;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.config.DbConfig;
import io.kodama.platform.db.SchemaMigrator;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class DatabaseTransferIT {

  @Test
  void shouldNotReplaceUsedTargetAlthoughSourceWasUsedLater() throws IOException {
    DbConfig from = TestPostgres.emptyDatabase();
    DbConfig to = TestPostgres.emptyDatabase();
    try (StoreFixture source = new StoreFixture(new ChatDatabase(from));
        StoreFixture target = new StoreFixture(new ChatDatabase(to))) {
      new SchemaMigrator(source.database).migrate();
      new SchemaMigrator(target.database).migrate();
      UserId ann = source.user();
      RoomId room = source.group(List.of(ann));
      DatabaseTransfer transfer = new DatabaseTransfer(source.database, target.database);
      transfer.run(from, to, _ -> {});
      assertThat(transfer.canReplaceTarget()).isTrue();

      for (StoreFixture store : List.of(target, source)) {
        store.messages.append(List.of(new DraftBuilder(room, ann, "x", StoreFixture.NOW).build()));
      }

      assertThat(transfer.canReplaceTarget()).isFalse();
    }
  }
}
