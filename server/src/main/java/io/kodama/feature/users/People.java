package io.kodama.feature.users;

import io.kodama.core.auth.Revocations;
import io.kodama.core.store.Actor;
import io.kodama.core.store.Standing;
import io.kodama.feature.users.PeopleStore.Change;
import io.kodama.feature.users.PeopleStore.Known;
import io.kodama.feature.users.PeopleStore.Outcome;
import io.kodama.feature.users.PeopleStore.Person;
import io.kodama.feature.users.PeopleStore.Removed;
import io.kodama.model.UserId;
import io.kodama.platform.db.Slice;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * People as administrators look after them. Who may do what, and who is out, holds in this process
 * when a call returns, and in all others within a second. Thread-safe; blocks.
 */
public final class People {

  private final PeopleStore store;
  private final Revocations revocations;
  private final InstantSource clock;

  public People(PeopleStore store, Revocations revocations, InstantSource clock) {
    this.store = store;
    this.revocations = revocations;
    this.clock = clock;
  }

  /** By any part of a name or address, the newest first. */
  public Slice<Person> page(String part, @Nullable String cursor, int limit) {
    return store.page(part, cursor, limit);
  }

  /** Which of these addresses belong to somebody, in small letters. */
  public Map<String, Known> known(Collection<String> emails) {
    return store.known(emails, clock.instant());
  }

  public Outcome change(UserId user, Change change, Actor by) {
    Outcome outcome = store.change(user, change, by, clock.instant());
    if (outcome instanceof Outcome.Done(_, Standing standing)) {
      if (change.deactivated().isPresent()) {
        revocations.refresh(); // the revoked sessions must be known before a reactivation is
      }
      revocations.changed(standing);
    }
    return outcome;
  }

  /** Takes a person's data away; their messages stay. */
  public Removed remove(UserId user, Actor by) {
    Removed removed = store.remove(user, by, clock.instant());
    if (removed instanceof Removed.Done(_, Standing standing)) {
      revocations.changed(standing);
    }
    return removed;
  }

  /** Deletes a user's messages, which may be many; to call it again goes on. */
  public void deleteMessages(UserId user) {
    store.deleteMessages(user, clock.instant().truncatedTo(ChronoUnit.MILLIS));
  }
}
