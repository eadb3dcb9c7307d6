/**
 * Summaries of a thread or of a room's messages, written by the connected model. {@code
 * ConversationReader} reads the messages, {@code Summarizer} splits them into prompts and combines
 * the answers, and {@code Prompt} and {@code KnownAddresses} validate what the model returns.
 * Nothing is stored.
 */
@NullMarked
package io.kodama.feature.summaries;

import org.jspecify.annotations.NullMarked;
