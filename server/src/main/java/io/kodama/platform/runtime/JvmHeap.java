package io.kodama.platform.runtime;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.util.Optional;

/**
 * The heap of this JVM under G1 or the serial collector. With the latter, a full collection sizes
 * the old generation by its share of free space, and the young generation as half of the old one.
 * Free space in the old generation uses no memory until objects are promoted into it.
 */
record JvmHeap(MemoryPoolMXBean eden, MemoryPoolMXBean old) implements HeapSizer.Heap {

  private static final ThreadMXBean THREADS =
      ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
  private static final String MIN_FREE = "MinHeapFreeRatio";
  private static final String MAX_FREE = "MaxHeapFreeRatio";

  /** Returns empty if the JVM uses another collector. */
  static Optional<JvmHeap> find() {
    return find("Eden Space", "Tenured Gen").or(() -> find("G1 Eden Space", "G1 Old Gen"));
  }

  private static Optional<JvmHeap> find(String edenName, String oldName) {
    return pool(edenName).flatMap(eden -> pool(oldName).map(old -> new JvmHeap(eden, old)));
  }

  private static Optional<MemoryPoolMXBean> pool(String name) {
    return ManagementFactory.getMemoryPoolMXBeans().stream()
        .filter(pool -> pool.getName().equals(name))
        .findFirst();
  }

  @Override
  public boolean growsByItself() {
    return eden.getName().startsWith("G1");
  }

  @Override
  public long allocatedBytes() {
    return THREADS.getTotalThreadAllocatedBytes();
  }

  @Override
  public long youngCapacityBytes() {
    return eden.getUsage().getCommitted();
  }

  @Override
  public long oldUsedBytes() {
    return old.getUsage().getUsed();
  }

  @Override
  public long committedBytes() {
    return Runtime.getRuntime().totalMemory();
  }

  @Override
  public void collectAndExpand() {
    setFreeRatios(85, 90);
    System.gc();
  }

  @Override
  public void collectAndShrink() {
    setFreeRatios(0, 10);
    System.gc();
  }

  @Override
  public void restoreDefaults() {
    setFreeRatios(40, 70);
  }

  private static void setFreeRatios(int minFreePercent, int maxFreePercent) {
    HotSpotDiagnosticMXBean options =
        ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
    options.setVMOption(MIN_FREE, "0"); // the minimum must never exceed the maximum
    options.setVMOption(MAX_FREE, String.valueOf(maxFreePercent));
    options.setVMOption(MIN_FREE, String.valueOf(minFreePercent));
  }
}
