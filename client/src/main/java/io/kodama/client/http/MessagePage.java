package io.kodama.client.http;

import io.kodama.client.frame.Message;
import java.util.List;

/** A page of messages in ascending {@code seq} order. */
public record MessagePage(List<Message> messages, boolean hasMore) {}
