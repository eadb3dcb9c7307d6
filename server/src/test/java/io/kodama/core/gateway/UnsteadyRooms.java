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
final class UnsteadyRooms {

  private final RoomStore real;
  private volatile boolean away;
  private final Map<String, CountDownLatch> held = new ConcurrentHashMap<>();
  private final Set<String> waiting = ConcurrentHashMap.newKeySet();

  UnsteadyRooms(RoomStore real) {
    this.real = real;
  }

  void setAway(boolean nowAway) {
    away = nowAway;
  }

  /** Blocks calls of the named method until they are released. */
  void hold(String method) {
    held.put(method, new CountDownLatch(1));
  }

  void letGo(String method) {
    CountDownLatch latch = held.remove(method);
    if (latch != null) {
      latch.countDown();
    }
    waiting.remove(method);
  }

  /** Returns whether a call of the named method is blocked. */
  boolean isWaiting(String method) {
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
    if (away) {
      throw new StoreUnavailableException("away for a test", new IOException("no connection"));
    }
    CountDownLatch until = held.get(method.getName());
    if (until != null) {
      waiting.add(method.getName());
      if (!until.await(60, TimeUnit.SECONDS)) {
        throw new AssertionError("held for too long");
      }
    }
    try {
      return method.invoke(real, arguments);
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }
}
