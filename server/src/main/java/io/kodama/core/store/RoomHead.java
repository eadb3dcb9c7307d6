package io.kodama.core.store;

/**
 * Where a room stands.
 *
 * @param seq of its newest message; 0 when it has none
 * @param rev of the newest change of a message; 0 when there was none
 */
public record RoomHead(long seq, long rev) {

  public static final RoomHead START = new RoomHead(0, 0);
}
