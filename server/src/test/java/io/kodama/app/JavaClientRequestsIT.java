package io.kodama.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.api.KodamaApiClient;
import io.kodama.api.base.ApiException;
import io.kodama.api.model.Message;
import io.kodama.api.model.NoteVersion;
import io.kodama.api.model.RequestResponse;
import io.kodama.api.operations.MessagesApi;
import io.kodama.client.Change;
import io.kodama.client.KodamaClient;
import io.kodama.client.Timeline;
import io.kodama.client.TokenSupplier;
import io.kodama.client.frame.AssignedRequest;
import io.kodama.client.frame.NewPost;
import io.kodama.client.frame.NewRequest;
import io.kodama.client.frame.Note;
import io.kodama.client.http.KodamaApi;
import io.kodama.client.http.NewUser;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Uses tasks and shared notes through the WebSocket client and the generated client together. */
@Tag("system")
@ExtendWith(SharedServer.Resolver.class)
@Order(SharedServer.ORDER)
@SuppressWarnings("removal") // The shared server's administrator has the deprecated HTTP classes.
class JavaClientRequestsIT {

  private static KodamaApi admin;

  private final String ann = createUser();
  private final String ken = createUser();
  private final String room = admin.createGroup("Plans", List.of(ann, ken)).roomId();

  @BeforeAll
  static void start(SharedServer shared) {
    admin = shared.admin();
  }

  private static String createUser() {
    NewUser user = new NewUser("u" + UUID.randomUUID(), null);
    return admin.admin().createNewUsers(List.of(user)).getFirst().userId();
  }

  private static String tokenOf(String user) {
    return admin.admin().createTokens(List.of(user), null).getFirst().accessToken();
  }

  private static KodamaClient connect(String user) {
    return KodamaClient.builder(admin.base(), TokenSupplier.fixed(tokenOf(user)), "laptop")
        .changes()
        .connect();
  }

  private static MessagesApi messages(String user) {
    return KodamaApiClient.at(admin.base()).as(tokenOf(user)).api(MessagesApi::new);
  }

  @Test
  void shouldSendTaskAndReceiveItsResponse() throws ApiException {
    LocalDate due = LocalDate.of(2099, 1, 31);
    MessagesApi assignee = messages(ken);
    try (KodamaClient client = connect(ann);
        Timeline timeline = client.timeline(room, () -> {})) {
      client.send(NewPost.to(room, "Book the room").withRequest(NewRequest.task(ken).due(due)));
      await().until(() -> timeline.posts().size() == 1);
      var open = List.of(new AssignedRequest.Assignee(ken, "open", null));
      assertThat(timeline.posts().getFirst().request())
          .isEqualTo(new AssignedRequest("task", "open", ann, open, false, due, null));

      Message task = assignee.listRequests().getOwed().getFirst();
      assertThat(task.getRequest().getDueDate()).isEqualTo(due);
      var done = new RequestResponse().status(RequestResponse.StatusEnum.DONE);
      assignee.respondToRequest(task.getRoomId(), task.getSeq(), done, task.getMessageId());

      await().until(() -> timeline.posts().getFirst().request().status().equals("done"));
      assertThat(assignee.listRequests().getOwed()).isEmpty();
    }
  }

  @Test
  void shouldEditLongNoteOfAnotherMember() throws ApiException {
    String text = "- [ ] Budget\n".repeat(1_000) + "# End";
    try (KodamaClient author = connect(ann);
        KodamaClient editor = connect(ken);
        Timeline timeline = editor.timeline(room, () -> {})) {
      author.send(NewPost.to(room, text).asNote());
      await().until(() -> timeline.posts().size() == 1);
      assertThat(timeline.posts().getFirst().note()).isEqualTo(new Note(null));

      editor
          .change(Change.edit(timeline.posts().getFirst(), text + "!"))
          .toCompletableFuture()
          .join();

      await().until(() -> timeline.posts().getFirst().rev() > 0);
      assertThat(timeline.posts().getFirst().note()).isEqualTo(new Note(ken));
    }
    assertThat(messages(ann).listNoteVersions(room, 1L, null, null).getVersions())
        .extracting(NoteVersion::getEditorId)
        .containsExactly(ken, ann);
  }
}
