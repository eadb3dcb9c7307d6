package io.kodama.feature.search.index;

import io.kodama.platform.capacity.Cancellation;
import io.kodama.platform.capacity.Requester;

/** The user of a search. It has the same owner on every interface and on every server. */
public final class SearchUser extends Requester {

  private final String id;
  private final Cancellation cancellation;

  public SearchUser(String id, Cancellation cancellation) {
    this.id = id;
    this.cancellation = cancellation;
  }

  @Override
  public Object owner() {
    return id;
  }

  @Override
  public Cancellation cancellation() {
    return cancellation;
  }
}
