package io.kodama.feature.slack.bolt;

import static com.slack.api.model.block.Blocks.input;
import static com.slack.api.model.block.Blocks.section;
import static com.slack.api.model.block.composition.BlockCompositions.plainText;
import static com.slack.api.model.block.element.BlockElements.plainTextInput;
import static com.slack.api.model.view.Views.viewSubmit;
import static com.slack.api.model.view.Views.viewTitle;

import com.slack.api.bolt.App;
import com.slack.api.bolt.context.Context;
import com.slack.api.bolt.context.builtin.ViewSubmissionContext;
import com.slack.api.bolt.request.builtin.ViewSubmissionRequest;
import com.slack.api.bolt.response.Response;
import com.slack.api.model.block.LayoutBlock;
import com.slack.api.model.event.AppHomeOpenedEvent;
import com.slack.api.model.view.View;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/** The handlers of a Bolt app for a modal and a Home tab. */
final class IncidentForm {
  /** Makes the acknowledgment about 150 KB long. */
  static final int REPORT_BLOCKS = 50;

  private IncidentForm() {}

  static void register(App app) {
    LayoutBlock summary =
        input(
            i ->
                i.blockId("summary")
                    .label(plainText("Summary"))
                    .element(plainTextInput(t -> t.actionId("text"))));
    app.command(
        "/incident",
        (_, context) -> {
          View form = modal("New incident", List.of(summary));
          app.executorService()
              .submit(
                  () ->
                      context
                          .client()
                          .viewsOpen(r -> r.triggerId(context.getTriggerId()).view(form)));
          return context.ack();
        });
    app.viewSubmission("incident", IncidentForm::submit);
    app.viewClosed(
        "incident", (_, context) -> publish(app, context, context.getRequestUserId(), "closed"));
    app.event(
        AppHomeOpenedEvent.class,
        (payload, context) -> {
          AppHomeOpenedEvent event = payload.getEvent();
          return event.getTab().equals("home")
              ? publish(
                  app,
                  context,
                  event.getUser(),
                  "opened after " + event.getView().getPrivateMetadata())
              : context.ack();
        });
  }

  private static Response submit(ViewSubmissionRequest request, ViewSubmissionContext context) {
    String summary =
        request.getPayload().getView().getState().getValues().get("summary").get("text").getValue();
    if (summary.length() < 5) {
      return context.ackWithErrors(Map.of("summary", "Too short"));
    }
    LayoutBlock text = section(s -> s.text(plainText("木".repeat(1_000))));
    return context.ack(
        r ->
            r.responseAction("push")
                .view(modal(summary, Collections.nCopies(REPORT_BLOCKS, text))));
  }

  private static Response publish(App app, Context context, String user, String text) {
    View home =
        View.builder()
            .type("home")
            .privateMetadata(text)
            .blocks(List.of(section(s -> s.text(plainText(text)))))
            .build();
    app.executorService()
        .submit(() -> context.client().viewsPublish(r -> r.userId(user).view(home)));
    return context.ack();
  }

  private static View modal(String title, List<LayoutBlock> blocks) {
    return View.builder()
        .type("modal")
        .callbackId("incident")
        .notifyOnClose(true)
        .title(viewTitle(t -> t.type("plain_text").text(title)))
        .submit(viewSubmit(s -> s.type("plain_text").text("Send")))
        .blocks(blocks)
        .build();
  }
}
