package io.kodama.client.frame;

/**
 * Reports that the user marked messages as unread, which moved the read marker back.
 *
 * @param readSeq the last message that counts as read
 * @param unread the number of unread messages
 */
public record MarkedUnread(String roomId, long readSeq, long unread) {}
