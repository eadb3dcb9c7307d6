package io.kodama.platform.mail.imap;

import java.time.Instant;

/**
 * An email in the inbox, before its download.
 *
 * @param uid valid only for the connection that returned it
 * @param size in bytes, as the server reports it. Exchange reports an estimate.
 * @param header the start of the email, up to the empty line or a limit
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record InboxEntry(long uid, long size, Instant receivedAt, boolean isRead, byte[] header) {}
