package io.kodama.store;

import io.kodama.message.RoomId;
import io.kodama.message.UserId;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What leaves for other places. Any thread; blocks. */
public interface ExportStore {

  /**
   * @param member null for all rooms
   */
  List<RoomId> rooms(@Nullable UserId member);

  /** Those with a name, whatever its case, or an id. */
  List<RoomId> called(String name);

  /** Returns all users, including bots and deactivated users, but not deleted users. */
  List<UserId> users();

  List<Account> accounts(Collection<UserId> users);

  /**
   * @param username empty for a deleted user
   * @param createdAt null if it is withheld
   */
  record Account(
      UserId userId,
      String username,
      String displayName,
      @Nullable String email,
      boolean active,
      boolean admin,
      @Nullable Instant createdAt) {}
}
