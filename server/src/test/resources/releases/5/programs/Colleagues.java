package programs;

import io.kodama.client.KodamaClient;
import io.kodama.client.TokenSupplier;
import io.kodama.client.file.FileCursors;
import io.kodama.client.frame.Epoch;
import io.kodama.client.frame.NewPost;
import io.kodama.client.http.KodamaApi;
import io.kodama.client.http.PostSearch;
import io.kodama.client.http.ProblemException;
import io.kodama.client.http.ProfileDetails;
import io.kodama.client.http.Room;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * Three new colleagues, written against the Java client of 0.5.0: profiles, the directory, group
 * messages, close matches, message preconditions, epochs and administration. Never edit it: it must
 * compile and run as it is.
 */
public final class Colleagues {
  private final KodamaApi backend;
  private final List<String> userIds;
  private final String token;
  private final KodamaApi api;

  private Colleagues(URI server, String apiKey) {
    backend = KodamaApi.at(server).as(apiKey);
    userIds =
        List.of("beekeeper", "botanist", "forester").stream()
            .map(name -> backend.admin().createUser(name, name + "@example.com").userId())
            .toList();
    token = backend.admin().createTokens(userIds, Duration.ofHours(1)).getFirst().accessToken();
    api = backend.as(token);
  }

  /** Arguments: the server's URL, an API key and a directory for the client's state. */
  public static void main(String[] arguments) throws Exception {
    URI server = URI.create(arguments[0]);
    Colleagues program = new Colleagues(server, arguments[1]);
    program.editProfiles();
    String room = program.openGroupMessage();
    program.searchFiles(room);
    program.editWithPrecondition(room);
    program.storeEpoch(server, Path.of(arguments[2], "colleagues.cursors"));
    program.administer();
  }

  private void editProfiles() {
    api.account().changeProfile(new ProfileDetails("Apiarist", "Meadows", null));
    backend.admin().changeProfile(userIds.get(1), new ProfileDetails(null, null, "555-0117"));
    check("555-0117".equals(api.userProfile(userIds.get(1)).phone()), "the profile");
    check(
        api.directory("apiarist", null).users().getFirst().userId().equals(userIds.getFirst()),
        "the directory");
  }

  private String openGroupMessage() {
    Room room = api.openChannels().openGroupMessage(userIds.subList(1, 3));
    check(room.isGroupMessage(), "the group message");
    check(
        api.openChannels().openGroupMessage(userIds.subList(1, 3)).roomId().equals(room.roomId()),
        "reopening a group message");
    return room.roomId();
  }

  private void searchFiles(String room) throws InterruptedException {
    byte[] text = "The lavender blooms in June.".getBytes(StandardCharsets.UTF_8);
    String file = api.files().send(room, "notes.txt", text).fileId();
    api.send(NewPost.to(room, "My notes").withFiles(List.of(file)));
    until(
        () ->
            api.posts().searchWithCloseMatches(PostSearch.of("lavender")).closeMatches().stream()
                .flatMap(match -> match.fileMatches().stream())
                .anyMatch(match -> match.fileId().equals(file)),
        "the match in a file");
  }

  private void editWithPrecondition(String room) {
    try {
      api.posts().ifMessageId("1").delete(room, 1);
      check(false, "the precondition");
    } catch (ProblemException e) {
      check(e.status() == 404, "the error of a precondition");
    }
    String messageId = api.posts().get(room, 1).message().messageId();
    api.posts().ifMessageId(messageId).edit(room, 1, "Our notes", null);
    check(api.posts().get(room, 1).message().content().equals("Our notes"), "the edit");
  }

  private void storeEpoch(URI server, Path file) throws InterruptedException {
    FileCursors cursors = FileCursors.open(file);
    try (KodamaClient client =
        KodamaClient.builder(server, TokenSupplier.fixed(token), "laptop")
            .cursors(cursors)
            .connect()) {
      client.online().toCompletableFuture().join();
      until(() -> !cursors.loadEpoch().equals(Epoch.NONE), "the epoch");
    }
  }

  private void administer() {
    check(backend.admin().config().previewSignIn(Map.of()).lockedOut() == 0, "the sign-in preview");
  }

  private static void until(BooleanSupplier holds, String what) throws InterruptedException {
    for (int tries = 0; !holds.getAsBoolean(); tries++) {
      check(tries < 120, what);
      Thread.sleep(500);
    }
  }

  private static void check(boolean holds, String what) {
    if (!holds) {
      throw new AssertionError("behaves differently from 0.5.0: " + what);
    }
  }
}
