package io.kodama.platform.capacity;

/**
 * Divides the heap among buffers, queues and caches, in thousandths. The remainder is for the
 * server's fixed state, its connections and the garbage collector.
 */
public enum HeapShare {
  /** Write queues, frames for long polling, and partly received frames. */
  CONNECTION_BUFFERS(50),
  /** Polling requests and responses that wait for Redis, on their way to another gateway. */
  POLLING_RELAY(20),
  POLLING_BODIES(10),
  /** Messages that are accepted but not in the ingest log yet. */
  PENDING_SENDS(10),
  /** Messages in the ingest log that wait for their acknowledgment. */
  INGEST_WINDOW(40),
  /** Retained values of live events in the gateway. */
  LIVE_VALUES(30),
  /** Retained values in the in-memory bus, or live events that wait for Redis. */
  LIVE_EVENT_BUS(30),
  /** Frames that wait for a guest's visibility check. */
  GUEST_CHECKS(10),
  /** Streamed answers of bots. */
  STREAM_BUFFERS(20),

  SEARCH_INDEXING(50),
  SEARCH_QUERIES(20),

  /** Idle HTTP connections, incomplete headers, and responses that clients have not read. */
  HTTP_CONNECTIONS(40),
  /** Request bodies that are still arriving, or wait for their handler. */
  PENDING_BODIES(25),
  /** Request bodies above the default size limit, such as avatars. */
  LARGE_BODIES(30),
  BODY_PARSING(50),
  /** Rows that reading requests hold while they build a response. */
  READS(35),
  LARGE_LISTS(20),
  EXPORTS(20),
  /** The buffers of uploads and downloads. */
  TRANSFERS(25),
  PASSWORD_HASHING(40),
  /** Pages that are being downloaded for link previews. */
  LINK_PREVIEWS(20),

  HISTORY_PAGE_CACHE(15),
  RECENT_MESSAGE_CACHE(15),
  RECENT_CHANGE_CACHE(2),
  LAST_MESSAGE_CACHE(4),
  UNREAD_COUNT_CACHE(4),
  MEMBER_CACHE(2),
  PIN_CACHE(1),
  ROOM_EVENT_CACHE(1),
  IMAGE_CACHE(15),
  TOKEN_CACHE(8),
  SCAN_RESULT_CACHE(2),
  OAUTH_CLIENT_CACHE(2),
  /** Translations, summaries and the outcomes of transcriptions, with a third each. */
  MODEL_RESULT_CACHE(24),
  RATE_LIMIT_KEYS(15),
  DELIVERY_RECEIPTS(10),
  /** Delivery hints that wait for Redis. */
  HINT_QUEUE(15),
  /** Call signals that wait for Redis. */
  CALL_SIGNALS(4),

  /** Imports and large administrative requests, which no member can start. */
  BULK_WORK(250);

  private static final long HEAP_BYTES = Runtime.getRuntime().maxMemory();

  private final int thousandths;

  HeapShare(int thousandths) {
    this.thousandths = thousandths;
  }

  /** Returns the size of this share in this process. */
  public long bytes() {
    return bytes(HEAP_BYTES);
  }

  public long bytes(long heapBytes) {
    return heapBytes / 1000 * thousandths;
  }

  /** Returns how many items of a given size fit, but at least one. */
  public int count(long bytesEach) {
    return Math.clamp(bytes() / bytesEach, 1, Integer.MAX_VALUE);
  }

  /** Creates a counter of this size. A server must create only one for each share. */
  public ByteBudget newBudget() {
    return new ByteBudget(bytes());
  }
}
