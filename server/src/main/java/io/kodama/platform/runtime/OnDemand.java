package io.kodama.platform.runtime;

import org.jspecify.annotations.Nullable;

/** A resource that is opened on first use. Not thread-safe. */
public final class OnDemand<T> {

  /** Opens the resource. */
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

  /** Returns the resource, or null if it has not been opened. */
  public @Nullable T ifOpened() {
    return opened;
  }
}
