package io.kodama.client.http;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The titles, statuses and suggested prompts that bots have given the threads of a room.
 *
 * @param agent whether this is a direct room with an agent or assistant, which answers in threads
 */
public record AgentThreads(boolean agent, List<AgentThread> threads, @Nullable Prompts prompts) {

  /**
   * A thread as one bot describes it.
   *
   * @param status {@code active}, {@code processing}, {@code suspended} or {@code closed}
   */
  public record AgentThread(long threadSeq, String userId, @Nullable String title, String status) {}

  /**
   * Messages that the bot suggests to the user.
   *
   * @param afterSeq a thread's prompts are outdated once the user has replied after this message
   */
  public record Prompts(@Nullable String title, List<Prompt> items, long afterSeq) {}

  /** A suggested message and its label. */
  public record Prompt(String title, String message) {}
}
