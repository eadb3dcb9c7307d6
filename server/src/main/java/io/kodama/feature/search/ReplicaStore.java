package io.kodama.feature.search;

import io.kodama.platform.db.Database;
import io.kodama.platform.db.PooledQuery;
import io.kodama.platform.db.Sql;
import java.time.Duration;
import java.util.List;

/**
 * The leases of the servers that keep a search index, timed by the database's clock.
 *
 * @param instance the name of this process
 * @param replicas the number of indexes that the cluster should have
 */
record ReplicaStore(Database database, String instance, int replicas) {

  static final Duration LEASE_TIME = Duration.ofSeconds(45);
  static final Sql DELETE_EXPIRED = Sql.of("delete_expired_replica_leases");
  private static final Sql ACQUIRE = Sql.of("acquire_replica_lease");
  private static final Sql RENEW = Sql.of("renew_replica_lease");
  private static final Sql RELEASE_SURPLUS = Sql.of("release_surplus_replica_lease");
  private static final Sql RELEASE = Sql.of("release_replica_lease");
  private static final Sql LIST_OTHERS = Sql.of("list_other_replicas");

  record Replica(String instance, boolean isComplete) {}

  boolean acquireIfVacant() {
    return query(ACQUIRE).set("replicas", replicas).updateAny();
  }

  /** Also creates the lease, even if the cluster has enough. */
  void renew(ReplicaState state) {
    database.query(RENEW).set("instance", instance).set("state", state).update();
  }

  /** Releases the lease if enough other indexes are complete. The oldest complete ones remain. */
  boolean releaseIfSurplus() {
    return query(RELEASE_SURPLUS).set("replicas", replicas).updateAny();
  }

  void release() {
    database.query(RELEASE).set("instance", instance).update();
  }

  List<Replica> listOthers() {
    return query(LIST_OTHERS).all(row -> new Replica(row.getString(1), row.getBoolean(2)));
  }

  private PooledQuery query(Sql statement) {
    return database
        .query(statement)
        .set("instance", instance)
        .set("seconds", LEASE_TIME.toSeconds());
  }
}
