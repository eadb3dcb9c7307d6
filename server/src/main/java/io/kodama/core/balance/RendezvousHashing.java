package io.kodama.core.balance;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Rendezvous (highest random weight) hashing. Each partition is assigned to the worker that ranks
 * highest for it, so a worker that joins or leaves moves only its own share. To balance small
 * numbers, a worker that already has its fair share yields to the next in rank. Source: Thaler and
 * Ravishankar, "A Name-Based Mapping Scheme for Rendezvous", 1996.
 */
public final class RendezvousHashing {

  private RendezvousHashing() {}

  /**
   * Returns the partitions of one worker. All workers with the same list compute the same
   * assignment.
   */
  public static Set<Integer> partitionsOf(String worker, List<String> workers, int partitions) {
    Set<Integer> assigned = new TreeSet<>();
    int fairShare = Math.ceilDiv(partitions, Math.max(1, workers.size()));
    List<String> order = workers.stream().sorted().toList();
    int[] counts = new int[order.size()];
    for (int partition = 0; partition < partitions; partition++) {
      int winner = winner(order, counts, fairShare, partition);
      if (winner >= 0) {
        counts[winner]++;
        if (order.get(winner).equals(worker)) {
          assigned.add(partition);
        }
      }
    }
    return assigned;
  }

  private static int winner(List<String> workers, int[] counts, int fairShare, int partition) {
    List<Integer> candidates = new ArrayList<>();
    for (int i = 0; i < workers.size(); i++) {
      if (counts[i] < fairShare) {
        candidates.add(i);
      }
    }
    int winner = -1;
    long best = Long.MIN_VALUE;
    for (int i : candidates) {
      long weight = weight(workers.get(i), partition);
      if (winner < 0 || weight > best) {
        winner = i;
        best = weight;
      }
    }
    return winner;
  }

  /** A well-mixed hash of the pair: FNV-1a over the name, then the finaliser of MurmurHash3. */
  private static long weight(String worker, int partition) {
    long hash = 0xCBF29CE484222325L;
    for (int i = 0; i < worker.length(); i++) {
      hash = (hash ^ worker.charAt(i)) * 0x100000001B3L;
    }
    hash ^= partition * 0x9E3779B97F4A7C15L;
    hash = (hash ^ (hash >>> 33)) * 0xFF51AFD7ED558CCDL;
    hash = (hash ^ (hash >>> 33)) * 0xC4CEB9FE1A85EC53L;
    return hash ^ (hash >>> 33);
  }
}
