package io.kodama.platform.runtime;

import org.jspecify.annotations.Nullable;

/** A resource that is opened on first use. Not thread-safe. */
public final class LazyResource<T> {

  /** Opens the resource. */
  public interface Opener<T> {
    T open() throws StartupException;
  }

  private final Opener<T> opener;
  private @Nullable T opened;

  public LazyResource(Opener<T> opener) {
    this.opener = opener;
  }

  public T get() throws StartupException {
    T value = opened;
    if (value == null) {
      value = opener.open();
      opened = value;
    }
    return value;
  }

  /** Returns the resource, or null if it has not been opened. */
  public @Nullable T ifOpened() {
    return opened;
  }
}
