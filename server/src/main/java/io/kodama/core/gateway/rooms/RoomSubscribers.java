package io.kodama.core.gateway.rooms;

import io.kodama.model.UserId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The subscriptions to one room on one event loop. Adding and removing take constant time, because
 * each subscription stores its own indexes. Confined to that loop.
 */
final class RoomSubscribers {

  private final List<RoomSubscription> all = new ArrayList<>(2);

  /** The subscriptions that also receive other users' {@code read} and {@code typing} frames. */
  private final List<RoomSubscription> observers = new ArrayList<>(0);

  private int deferring;
  private int observersWithoutHead;
  private volatile boolean observed;
  private volatile boolean observedWithoutHead;

  /** Returns whether an {@link ActivityFrame} of this kind can have a recipient. Thread-safe. */
  boolean hasObservers(boolean essential) {
    return essential ? observed : observedWithoutHead;
  }

  /** Returns the number of subscriptions that defer changes. They come first in {@link #all}. */
  int deferring() {
    return deferring;
  }

  /** Returns the live list. Iterate backwards: sending a frame may remove its subscription. */
  List<RoomSubscription> all() {
    return all;
  }

  /** Returns the live list. Iterate backwards: sending a frame may remove its subscription. */
  List<RoomSubscription> observers() {
    return observers;
  }

  void add(RoomSubscription subscription) {
    subscription.setIndex(all.size());
    all.add(subscription);
    if (subscription.defersChanges()) {
      swap(subscription.index(), deferring++);
    }
  }

  void remove(RoomSubscription subscription) {
    setObserving(subscription, false);
    if (subscription.index() < deferring) {
      swap(subscription.index(), --deferring);
    }
    swap(subscription.index(), all.size() - 1);
    all.removeLast();
  }

  private void swap(int first, int second) {
    Collections.swap(all, first, second);
    all.get(first).setIndex(first);
    all.get(second).setIndex(second);
  }

  void setObserving(RoomSubscription subscription, boolean observing) {
    int index = subscription.observerIndex();
    int before = observers.size();
    if (observing && index == RoomSubscription.NOT_OBSERVING) {
      subscription.setObserverIndex(observers.size());
      observers.add(subscription);
    } else if (!observing && index != RoomSubscription.NOT_OBSERVING) {
      RoomSubscription last = observers.removeLast();
      if (last != subscription) {
        observers.set(index, last);
        last.setObserverIndex(index);
      }
      subscription.setObserverIndex(RoomSubscription.NOT_OBSERVING);
    }
    if (!subscription.connection().usesHead()) {
      observersWithoutHead += observers.size() - before;
    }
    observed = !observers.isEmpty();
    observedWithoutHead = observersWithoutHead > 0;
  }

  /** Returns whether more than {@code count} different users are subscribed. */
  boolean hasMoreUsersThan(int count) {
    if (all.size() <= count) {
      return false;
    }
    Set<UserId> users = new HashSet<>();
    for (RoomSubscription subscription : all) {
      if (users.add(subscription.connection().userId()) && users.size() > count) {
        return true;
      }
    }
    return false;
  }
}
