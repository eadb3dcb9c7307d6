package io.kodama.feature.slack.bolt;

import static com.slack.api.model.block.Blocks.actions;
import static com.slack.api.model.block.Blocks.section;
import static com.slack.api.model.block.composition.BlockCompositions.markdownText;
import static com.slack.api.model.block.composition.BlockCompositions.plainText;
import static com.slack.api.model.block.element.BlockElements.button;

import com.slack.api.app_backend.events.payload.EventsApiPayload;
import com.slack.api.bolt.App;
import com.slack.api.bolt.AppConfig;
import com.slack.api.bolt.context.builtin.ActionContext;
import com.slack.api.bolt.context.builtin.EventContext;
import com.slack.api.bolt.context.builtin.SlashCommandContext;
import com.slack.api.bolt.request.builtin.BlockActionRequest;
import com.slack.api.bolt.request.builtin.SlashCommandRequest;
import com.slack.api.bolt.response.Response;
import com.slack.api.methods.SlackApiException;
import com.slack.api.model.block.LayoutBlock;
import com.slack.api.model.block.element.BlockElement;
import com.slack.api.model.event.AppMentionEvent;
import java.io.IOException;
import java.util.List;

/** The handlers of a Bolt app. Bolt does not acknowledge the events that have no handler. */
final class DeployApp {

  private final App app;

  private DeployApp(App app) {
    this.app = app;
  }

  static App create(AppConfig config) {
    App app = new App(config);
    DeployApp handlers = new DeployApp(app);
    return app.event(AppMentionEvent.class, DeployApp::greet)
        .command("/deploy", DeployApp::askForApproval)
        .blockAction("approve", handlers::approve);
  }

  private static Response greet(EventsApiPayload<AppMentionEvent> payload, EventContext context)
      throws IOException, SlackApiException {
    AppMentionEvent event = payload.getEvent();
    String text = "Hello, <@" + event.getUser() + ">";
    context
        .client()
        .chatPostMessage(r -> r.channel(event.getChannel()).threadTs(event.getTs()).text(text));
    return context.ack();
  }

  private static Response askForApproval(SlashCommandRequest request, SlashCommandContext context) {
    String target = request.getPayload().getText();
    if (target == null || target.isEmpty()) {
      return context.ack("Usage: /deploy TARGET");
    }
    BlockElement approve =
        button(b -> b.actionId("approve").text(plainText("Approve")).value(target));
    List<LayoutBlock> blocks =
        List.of(
            section(s -> s.text(markdownText("Deploy to *" + target + "*?"))),
            actions(List.of(approve)));
    return context.ack(r -> r.responseType("in_channel").blocks(blocks));
  }

  private Response approve(BlockActionRequest request, ActionContext context) {
    String target = request.getPayload().getActions().getFirst().getValue();
    String text = "<@" + context.getRequestUserId() + "> approved " + target;
    // In the background, because the server waits only a few seconds for the acknowledgement.
    app.executorService().submit(() -> context.respond(r -> r.replaceOriginal(true).text(text)));
    return context.ack();
  }
}
