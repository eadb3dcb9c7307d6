package io.kodama.core.settings;

import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.store.Actor;
import io.kodama.platform.config.Config;
import io.kodama.platform.config.ConfigException;
import io.kodama.platform.config.RuntimeConfig;
import io.kodama.platform.config.SettingsGroup;
import io.kodama.platform.db.Database;
import io.kodama.platform.jobs.Job;
import io.kodama.platform.jobs.JobRunner;
import io.kodama.platform.jobs.ScheduledJob;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The current configuration, including the values that administrators have stored. Thread-safe.
 * Reads come from memory and never block. Changes in other processes arrive within about a second.
 */
public final class RuntimeSettings {
  private static final Logger LOG = LoggerFactory.getLogger(RuntimeSettings.class);
  private static final Job JOB = Job.delayed("runtime-settings", Duration.ofMillis(500));

  /** Checks a change that is requested through the API. The CLI skips guards, to allow recovery. */
  @FunctionalInterface
  public interface Guard<V> {
    /** Throws an {@code ApiException} to refuse the change. May block, and may run repeatedly. */
    void check(V before, V after, ApiRequest request);
  }

  private final Config base;
  private final RuntimeSettingsStore store;
  private final InstantSource clock;
  private final List<Guard<Config>> guards = new CopyOnWriteArrayList<>();
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
  private final List<Runnable> updateListeners = new CopyOnWriteArrayList<>();
  private volatile RuntimeConfig current;

  /** Reads the stored values and applies them to the configuration of the process. Blocking. */
  public RuntimeSettings(Config base, Database database, InstantSource clock) {
    this.base = base;
    this.store = new RuntimeSettingsStore(database);
    this.clock = clock;
    this.current = new RuntimeConfig(base, store.read());
  }

  /** Follows the changes of other processes. */
  public void start(JobRunner jobs) {
    logProblems();
    jobs.onChange(JOB, store.database().commitMonitor().changes("runtime_settings"), this::refresh);
  }

  public <V> V get(SettingsGroup<V> group) {
    return current.config().get(group);
  }

  /** Returns a view of a group's current value. */
  public <V> Supplier<V> supplier(SettingsGroup<V> group) {
    return () -> get(group);
  }

  public RuntimeConfig current() {
    return current;
  }

  /**
   * Returns a view of an object that is built on first use, and again after each change of a group.
   */
  public <V, T> Supplier<T> derive(SettingsGroup<V> group, Function<V, T> factory) {
    return new Supplier<>() {
      private @Nullable V source;
      private @Nullable T derived;

      @Override
      public synchronized T get() {
        V value = RuntimeSettings.this.get(group);
        if (derived == null || !value.equals(source)) {
          derived = factory.apply(value);
          source = value;
        }
        return derived;
      }
    };
  }

  /**
   * Calls the listener with each new value of a group, in order. It must return quickly. If it
   * throws, it is called again within a minute.
   */
  public synchronized <V> void onChange(SettingsGroup<V> group, Consumer<V> listener) {
    AtomicReference<@Nullable V> applied = new AtomicReference<>(get(group));
    listeners.add(
        () -> {
          V value = get(group);
          if (!value.equals(applied.getAndSet(null))) {
            listener.accept(value);
          }
          applied.set(value);
        });
  }

  /**
   * Runs jobs while a group has a value, and replaces them after a change. A run in progress
   * finishes with the old value.
   */
  public synchronized <V> void runJobs(
      SettingsGroup<Optional<V>> group, Function<V, List<ScheduledJob>> starter) {
    List<ScheduledJob> running = new ArrayList<>();
    Consumer<Optional<V>> restart =
        value -> {
          running.forEach(ScheduledJob::close);
          running.clear();
          value.map(starter).ifPresent(running::addAll);
        };
    restart.accept(get(group));
    onChange(group, restart);
  }

  /** Calls the listener at the end of each update that this instance has stored. */
  public void onUpdate(Runnable listener) {
    updateListeners.add(listener);
  }

  /** Adds a guard for the changes of one group. */
  public <V> void guard(SettingsGroup<V> group, Guard<V> guard) {
    guard(
        (before, after, request) -> {
          if (!before.get(group).equals(after.get(group))) {
            guard.check(before.get(group), after.get(group), request);
          }
        });
  }

  /** Adds a guard for every change, for a rule that spans groups. */
  public void guard(Guard<Config> guard) {
    guards.add(guard);
  }

  /** Reads the stored values again. Blocking. */
  public synchronized void refresh() {
    Map<String, RuntimeConfig.Stored> stored = store.read();
    if (!stored.equals(current.stored())) {
      current = new RuntimeConfig(base, stored);
      logProblems();
    }
    for (Runnable listener : listeners) {
      try {
        listener.run();
      } catch (RuntimeException e) {
        LOG.error("Could not apply a changed setting", e);
      }
    }
  }

  /**
   * Stores values atomically, unless a guard refuses them. Null removes a value. Blocking.
   *
   * @throws ApiException if a key is locked or the result is invalid
   */
  public void update(Map<String, ? extends @Nullable String> changes, ApiRequest request) {
    try {
      update(
          changes,
          request.actor(),
          (before, after) -> guards.forEach(guard -> guard.check(before, after, request)));
    } catch (ConfigException e) {
      throw invalid(e);
    }
  }

  private void update(
      Map<String, ? extends @Nullable String> changes,
      Actor actor,
      BiConsumer<Config, Config> check) {
    // Guards use the database, so they run outside the transaction. After a concurrent change, all
    // checks are repeated.
    RuntimeConfig before;
    RuntimeConfig after;
    do {
      refresh();
      before = current;
      after = before.with(changes);
      for (String key : changes.keySet()) {
        if (changes.get(key) != null) {
          after.gateOf(key).ifPresent(store.database().versions()::require);
        }
      }
      check.accept(before.config(), after.config());
    } while (!store.compareAndSet(before, after, actor, clock.instant()));
    refresh();
    updateListeners.forEach(Runnable::run);
  }

  /**
   * Like {@link #update(Map, ApiRequest)}, but has no guards and throws {@link ConfigException}.
   */
  public void updateAsOperator(Map<String, ? extends @Nullable String> changes) {
    update(changes, Actor.OPERATOR, (_, _) -> {});
  }

  /**
   * Returns the configuration that {@link #update} would produce, to test it before saving.
   * Blocking.
   */
  public Config preview(Map<String, ? extends @Nullable String> changes) {
    refresh();
    try {
      return current.with(changes).config();
    } catch (ConfigException e) {
      throw invalid(e);
    }
  }

  private static ApiException invalid(ConfigException failure) {
    return ApiException.invalid(String.join("\n", failure.problems()));
  }

  private void logProblems() {
    current
        .problems()
        .forEach(
            problem ->
                LOG.error(
                    "A stored setting is not in effect. Correct it in Administration or with 'kodama config'. {}",
                    problem));
  }
}
