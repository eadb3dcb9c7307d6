package io.kodama.core.store;

/**
 * The latest position of a room.
 *
 * @param seq the sequence number of its newest message; 0 if it has none
 * @param rev the revision of its newest message change; 0 if there was none
 */
public record RoomHead(long seq, long rev) {

  public static final RoomHead START = new RoomHead(0, 0);
}
