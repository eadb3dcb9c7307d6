package io.kodama.core.balance;

import io.kodama.model.RoomId;
import io.kodama.platform.runtime.Hashes;
import java.util.List;

/** The rooms that one of several processes works on. */
public record RoomShare(int index, int processes) {

  public static final RoomShare ALL = new RoomShare(0, 1);

  /** Returns this process's share. It has all rooms while the other processes are unknown. */
  public static RoomShare of(WorkerRegistry registry) {
    List<String> live = registry.liveWorkers().orElse(List.of()).stream().sorted().toList();
    int index = live.indexOf(registry.workerId());
    return index < 0 || !registry.isReady() ? ALL : new RoomShare(index, live.size());
  }

  public boolean includes(RoomId room) {
    return Long.remainderUnsigned(Hashes.mix(room.value()), processes) == index;
  }
}
