package io.kodama.verify.workload;

import java.io.IOException;
import java.lang.module.ModuleDescriptor.Version;
import java.util.Locale;

/**
 * The kinds of message and change that a rolling upgrade must preserve, and other gated requests.
 */
enum MessageKind {
  TEXT(Sample::send),
  CUSTOM_TYPE(s -> s.send("message_type: 'order.v2'")),
  SILENT(s -> s.send("quiet: true")),
  QUOTE(s -> s.send("quote_seq: " + s.send().seq())),
  THREAD(SampleScripts::thread),
  MENTION(SampleScripts::mention),
  FILE(SampleScripts::file),
  BOT(SampleScripts::bot),
  WEBHOOK(SampleScripts::webhook),
  EDIT(SampleScripts::edit),
  DELETION(SampleScripts::deletion),
  REACTION(SampleScripts::reaction),
  PIN(SampleScripts::pin),
  POLL(s -> SampleScripts.poll(s, "multiple"), "0.3.0", Before.GATED),
  VOTE(SampleScripts::vote, "0.3.0", Before.GATED),
  ANONYMOUS_VOTE(SampleScripts::anonymousVote, "0.3.0", Before.GATED),
  CONFIRMATION(SampleScripts::confirmation, "0.3.0", Before.GATED),
  FORWARD(SampleScripts::forward, "0.3.0", Before.GATED),
  SCHEDULED(SampleScripts::scheduled, "0.3.0", Before.GATED),
  STREAM(SampleScripts::stream, "0.3.0", Before.GATED),
  INTERRUPTED_STREAM(SampleScripts::interruptedStream, "0.3.0", Before.GATED),
  SLACK_BOT(SampleScripts::slackBot, "0.3.0", Before.SKIPPED),
  CALL(SampleScripts::call, "0.3.0", Before.SKIPPED),
  GROUP_MENTION(SampleScripts::groupMention, "0.3.0", Before.SKIPPED),
  LINK_PREVIEW(SampleScripts::linkPreview, "0.3.0", Before.SKIPPED),
  SLACK_BLOCKS(SampleScripts::slackBlocks, "0.4.0", Before.SKIPPED),
  DATA(s -> s.send("data: {total_Cents: 42}", "data: {total_Cents: 42}"), "0.5.0", Before.GATED),
  MEMBERSHIP_SOURCE(
      s -> s.inRoom(s.room.author, "PUT", "/direct-members/" + s.room.reader.userId(), ""),
      "0.4.0",
      Before.GATED),
  OFFLINE_STORAGE(
      s -> s.call(s.room.admin, "PATCH", "/admin/settings", "offline_storage: false"),
      "0.4.0",
      Before.GATED);

  interface Script {
    void run(Sample sample) throws IOException;
  }

  /** How a kind is tested while a server that does not support it is running. */
  enum Before {
    /** It is sent to upgraded servers, which must reject it. */
    GATED,
    /** It is not sent until the gated kinds have turned on. */
    SKIPPED
  }

  @SuppressWarnings("ImmutableEnumChecker") // The scripts are stateless.
  final Script script;

  final Before before;
  private final String since;

  MessageKind(Script script) {
    this(script, MessageKindWorkload.OLDEST_RELEASE, Before.SKIPPED);
  }

  MessageKind(Script script, String since, Before before) {
    this.script = script;
    this.since = since;
    this.before = before;
  }

  boolean isSupportedBy(String release) {
    return Version.parse(release).compareTo(Version.parse(since)) >= 0;
  }

  String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
