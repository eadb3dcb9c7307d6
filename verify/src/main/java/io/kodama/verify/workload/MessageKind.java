package io.kodama.verify.workload;

import java.io.IOException;
import java.lang.module.ModuleDescriptor.Version;
import java.util.Locale;
import java.util.Map;

/** The kinds of message and change that a rolling upgrade must preserve. */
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
  POLL(s -> SampleScripts.poll(s, "multiple")),
  VOTE(SampleScripts::vote),
  ANONYMOUS_VOTE(SampleScripts::anonymousVote),
  CONFIRMATION(SampleScripts::confirmation),
  TASK(SampleScripts::task),
  APPROVAL(SampleScripts::approval),
  NOTE(SampleScripts::note),
  FORWARD(SampleScripts::forward),
  SCHEDULED(SampleScripts::scheduled),
  SERIES(SampleScripts::series),
  STREAM(SampleScripts::stream),
  INTERRUPTED_STREAM(SampleScripts::interruptedStream),
  SLACK_BOT(SampleScripts::slackBot),
  CALL(SampleScripts::call),
  GROUP_MENTION(SampleScripts::groupMention),
  LINK_PREVIEW(SampleScripts::linkPreview),
  SLACK_BLOCKS(SampleScripts::slackBlocks),
  DATA(s -> s.send("data: {total_Cents: 42}", "data: {total_Cents: 42}"));

  interface Script {
    void run(Sample sample) throws IOException;
  }

  /**
   * The first release of each kind that {@link MessageKindWorkload#OLDEST_RELEASE} lacks. Upgraded
   * servers must reject it while an older one runs.
   */
  private static final Map<MessageKind, String> GATED_SINCE =
      Map.of(TASK, "0.6.0", APPROVAL, "0.6.0", NOTE, "0.6.0", SERIES, "0.6.0");

  @SuppressWarnings("ImmutableEnumChecker") // The scripts are stateless.
  final Script script;

  MessageKind(Script script) {
    this.script = script;
  }

  boolean isSupportedBy(String release) {
    String since = GATED_SINCE.getOrDefault(this, MessageKindWorkload.OLDEST_RELEASE);
    return Version.parse(release).compareTo(Version.parse(since)) >= 0;
  }

  String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
