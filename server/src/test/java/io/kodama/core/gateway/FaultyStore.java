package io.kodama.core.gateway;

import io.kodama.platform.db.StoreUnavailableException;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Wraps a store so that a test can make it unavailable, or block or fail its calls. */
final class FaultyStore<T> {

  private final Class<T> type;
  private final T delegate;
  private volatile boolean unavailable;
  private final Map<String, CountDownLatch> latches = new ConcurrentHashMap<>();
  private final Set<String> waiting = ConcurrentHashMap.newKeySet();
  private final Set<String> failing = ConcurrentHashMap.newKeySet();
  private final Map<String, Integer> calls = new ConcurrentHashMap<>();

  FaultyStore(Class<T> type, T delegate) {
    this.type = type;
    this.delegate = delegate;
  }

  void setUnavailable(boolean nowUnavailable) {
    unavailable = nowUnavailable;
  }

  /** Makes the next call of the named method throw an exception that callers do not expect. */
  void failOnce(String method) {
    failing.add(method);
  }

  /** Blocks calls of the named method until they are released. */
  void block(String method) {
    latches.put(method, new CountDownLatch(1));
  }

  void release(String method) {
    CountDownLatch latch = latches.remove(method);
    if (latch != null) {
      latch.countDown();
    }
    waiting.remove(method);
  }

  /** Returns whether a call of the named method is blocked. */
  boolean isBlocked(String method) {
    return waiting.contains(method);
  }

  /** Returns how often the named method was called, including calls that failed. */
  int calls(String method) {
    return calls.getOrDefault(method, 0);
  }

  T store() {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) -> call(method, arguments)));
  }

  private Object call(Method method, Object[] arguments) throws Throwable {
    boolean fails = unavailable;
    calls.merge(method.getName(), 1, Integer::sum);
    if (fails) {
      throw new StoreUnavailableException("away for a test", new IOException("no connection"));
    }
    if (failing.remove(method.getName())) {
      throw new IllegalStateException("injected failure");
    }
    CountDownLatch until = latches.get(method.getName());
    if (until != null) {
      waiting.add(method.getName());
      if (!until.await(60, TimeUnit.SECONDS)) {
        throw new AssertionError("held for too long");
      }
    }
    try {
      return method.invoke(delegate, arguments);
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }
}
