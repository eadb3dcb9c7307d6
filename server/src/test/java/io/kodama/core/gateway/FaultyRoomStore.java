package io.kodama.core.gateway;

import io.kodama.core.store.RoomStore;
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

/** Wraps a room store so that a test can make it unavailable or block its calls. */
final class FaultyRoomStore {

  private final RoomStore delegate;
  private volatile boolean unavailable;
  private final Map<String, CountDownLatch> latches = new ConcurrentHashMap<>();
  private final Set<String> waiting = ConcurrentHashMap.newKeySet();

  FaultyRoomStore(RoomStore delegate) {
    this.delegate = delegate;
  }

  void setUnavailable(boolean nowUnavailable) {
    unavailable = nowUnavailable;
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

  RoomStore store() {
    return (RoomStore)
        Proxy.newProxyInstance(
            RoomStore.class.getClassLoader(),
            new Class<?>[] {RoomStore.class},
            (proxy, method, arguments) -> call(method, arguments));
  }

  private Object call(Method method, Object[] arguments) throws Throwable {
    if (unavailable) {
      throw new StoreUnavailableException("away for a test", new IOException("no connection"));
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
