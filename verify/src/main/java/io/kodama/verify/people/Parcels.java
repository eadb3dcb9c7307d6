package io.kodama.verify.people;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Tracks the files of a run and their states, as known to the simulated users. Thread-safe. */
final class Parcels {

  /** The state of a file. */
  enum Place {
    /** Uploaded, but not attached to a message. */
    WAITING,
    /** Attached to a message. */
    SENT,
    /** Deleted, directly or with its message. */
    GONE
  }

  private final AtomicInteger next = new AtomicInteger();
  private final Map<Parcel, Place> places = new TreeMap<>(Comparator.comparingInt(Parcel::number));

  int nextNumber() {
    return next.getAndIncrement();
  }

  synchronized void put(Collection<Parcel> some, Place place) {
    some.forEach(one -> places.put(one, place));
  }

  synchronized List<Parcel> at(Place place) {
    return places.entrySet().stream()
        .filter(one -> one.getValue() == place)
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Returns a random file in this state, or null if there is none. */
  @Nullable Parcel any(Place place, SplittableRandom random) {
    List<Parcel> some = at(place);
    return some.isEmpty() ? null : some.get(random.nextInt(some.size()));
  }
}
