package io.kodama.platform.runtime;

import org.jspecify.annotations.Nullable;

/** Something that is opened when it is first asked for. Used by one thread at a time. */
public final class OnDemand<T> {

  /** How it is opened. */
  public interface Opening<T> {
    T open() throws StartFailure;
  }

  private final Opening<T> opening;
  private @Nullable T opened;

  public OnDemand(Opening<T> opening) {
    this.opening = opening;
  }

  public T get() throws StartFailure {
    T value = opened;
    if (value == null) {
      value = opening.open();
      opened = value;
    }
    return value;
  }

  /** Null when nobody has asked for it. */
  public @Nullable T ifOpened() {
    return opened;
  }
}
