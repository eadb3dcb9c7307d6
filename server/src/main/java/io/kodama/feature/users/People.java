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
 * Administers user accounts. A change of role or status takes effect in this process when the call
 * returns, and in all others within a second. Thread-safe and blocking.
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

  /** Searches by any part of a name or email address, newest first. */
  public Slice<Person> page(String part, @Nullable String cursor, int limit) {
    return store.page(part, cursor, limit);
  }

  /** Returns the addresses that are already in use, keyed in lowercase. */
  public Map<String, Known> known(Collection<String> emails) {
    return store.known(emails, clock.instant());
  }

  public Outcome change(UserId user, Change change, Actor by) {
    Outcome outcome = store.change(user, change, by, clock.instant());
    if (outcome instanceof Outcome.Done(_, Standing standing)) {
      if (change.deactivated().isPresent()) {
        revocations.refresh(); // load the revoked sessions before applying a reactivation
      }
      revocations.changed(standing);
    }
    return outcome;
  }

  /** Deletes a user's personal data. The user's messages are kept. */
  public Removed remove(UserId user, Actor by) {
    Removed removed = store.remove(user, by, clock.instant());
    if (removed instanceof Removed.Done(_, Standing standing)) {
      revocations.changed(standing);
    }
    return removed;
  }

  /** Deletes all of a user's messages. Calling it again resumes an interrupted deletion. */
  public void deleteMessages(UserId user) {
    store.deleteMessages(user, clock.instant().truncatedTo(ChronoUnit.MILLIS));
  }
}
