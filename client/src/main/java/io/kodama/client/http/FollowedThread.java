package io.kodama.client.http;

import io.kodama.client.frame.Post;

/**
 * A thread that the caller follows.
 *
 * @param message the thread's root message
 * @param unread the number of unread replies
 * @param readSeq the caller's read position in the thread
 */
public record FollowedThread(Post message, long unread, long readSeq) {}
