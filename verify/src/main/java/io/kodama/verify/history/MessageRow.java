package io.kodama.verify.history;

/**
 * A message at its sequence number, as a client saw it.
 *
 * @param user the author, or -1 if the author is not a user of this run
 * @param n the message number, or {@link Event#FOREIGN} if it is not from this run
 * @param id the server's {@code message_id}
 * @param sum a checksum of the type and content
 */
public record MessageRow(long seq, int user, long n, long id, int sum) {}
