package io.kodama.feature.linkpreviews;

import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import java.util.List;

/** The progress of {@link ImageUpgrade}. */
record ImageUpgradeStore(Database database) {
  private static final Sql IS_PENDING = Sql.of("is_pending");
  private static final Sql LIST_NEXT_AUTHORS = Sql.of("list_next_authors");
  private static final Sql ADVANCE = Sql.of("advance");
  private static final Sql FINISH = Sql.of("finish");

  /** A bot that has been in a room. */
  record Author(RoomId room, UserId bot, long lastSeq) {}

  boolean isPending() {
    return database.query(IS_PENDING).exists();
  }

  /** Returns the bots of the next room, or none at the end. */
  List<Author> listNextAuthors() {
    return database.query(LIST_NEXT_AUTHORS).all(Query.mapTo(Author.class));
  }

  void advance(RoomId upgraded) {
    database.write(ADVANCE).set("room_id", upgraded).update();
  }

  void finish() {
    database.write(FINISH).update();
  }
}
