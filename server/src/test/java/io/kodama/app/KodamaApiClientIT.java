package io.kodama.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.kodama.api.KodamaApiClient;
import io.kodama.api.base.ApiException;
import io.kodama.api.model.KeptRoomChange;
import io.kodama.api.model.MessageEdit;
import io.kodama.api.model.MessageRequest;
import io.kodama.api.model.ModelFile;
import io.kodama.api.model.NewRooms;
import io.kodama.api.model.NewRoomsRoomsInner;
import io.kodama.api.model.NewUsers;
import io.kodama.api.model.NewUsersUsersInner;
import io.kodama.api.model.Problem;
import io.kodama.api.model.Room;
import io.kodama.api.model.RoomChange;
import io.kodama.api.model.RoomRequest;
import io.kodama.api.model.RoomType;
import io.kodama.api.model.SelfChange;
import io.kodama.api.model.Status;
import io.kodama.api.operations.AdministrationApi;
import io.kodama.api.operations.FilesApi;
import io.kodama.api.operations.MessagesApi;
import io.kodama.api.operations.OperationApi;
import io.kodama.api.operations.RoomsApi;
import io.kodama.api.operations.UsersApi;
import io.kodama.client.RefreshingTokens;
import io.kodama.client.TokenSupplier;
import io.kodama.client.UnauthenticatedException;
import io.kodama.client.http.KodamaApi;
import io.kodama.client.http.Session;
import io.kodama.local.KodamaProcess;
import io.kodama.local.ServerProgram;
import io.kodama.testing.TestSettings;
import java.awt.image.BufferedImage;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import javax.imageio.ImageIO;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Uses the generated client with a server that is started from its JAR. */
@Tag("system")
class KodamaApiClientIT {

  private static final Path JAR = Path.of("target/kodama.jar");
  private static final String KEY = "kdm_0123456789abcdef0123456789abcdef";
  private static final String PASSWORD = "correct horse battery";

  @TempDir static Path folder;
  private static KodamaProcess server;
  private static KodamaApi handWritten;
  private static KodamaApiClient anonymous;
  private static Session annSession;
  private static KodamaApiClient ann;

  @BeforeAll
  static void startServer() {
    assertThat(JAR).as("the server's jar, built by: mvn -pl server -am package").exists();
    Map<String, String> settings =
        TestSettings.with(Map.of("api-key", KEY, "team.registration", "open"));
    server = KodamaProcess.embedded(folder.resolve("server"), ServerProgram.jar(JAR), settings);
    server.start();
    URI url = URI.create(server.url().orElseThrow());
    handWritten = KodamaApi.at(url);
    anonymous = KodamaApiClient.at(url);
    annSession = register("ann");
    ann = anonymous.as(annSession.accessToken());
  }

  @AfterAll
  static void stopServer() {
    server.close();
  }

  private static Session register(String username) {
    return handWritten.register(username, PASSWORD, null);
  }

  private static String createGroup(String... memberIds) throws ApiException {
    RoomRequest request =
        new RoomRequest().roomType(RoomType.GROUP).name("Orders").memberIds(List.of(memberIds));
    return ann.api(RoomsApi::new).createRoom(request).getRoomId();
  }

  private static Room awaitFirstMessage(KodamaApiClient client, String roomId) {
    RoomsApi rooms = client.api(RoomsApi::new);
    var request = RoomsApi.APIGetRoomRequest.newBuilder().roomId(roomId).build();
    return Awaitility.await().until(() -> rooms.getRoom(request), room -> room.getLastSeq() == 1);
  }

  @Test
  void shouldReadRoomFieldsThatTheHandWrittenClientLacks() throws ApiException {
    Session ken = register("ken");
    String roomId = createGroup(ken.user().userId());
    ann.api(RoomsApi::new).changeRoom(roomId, new RoomChange().topic("注文").slowModeS(5));
    ann.api(MessagesApi::new)
        .sendMessage(roomId, new MessageRequest().clientId(UUID.randomUUID()).content("Hi @ken"));

    Room room = awaitFirstMessage(anonymous.as(ken.accessToken()), roomId);

    assertThat(room.getTopic()).isEqualTo("注文");
    assertThat(room.getSlowModeS()).isEqualTo(5);
    assertThat(room.getUnreadMentions()).isEqualTo(1);
    assertThat(room.getLastMessage().getContent()).isEqualTo("Hi @ken");
    assertThat(room.getCreatedAt()).isBeforeOrEqualTo(room.getLastMessage().getTimestamp());
  }

  @Test
  void shouldNameUsersAndRoomsByExternalIds() throws ApiException {
    String id = "患者/7 +%";
    String ref = "external:" + id;
    AdministrationApi admin = anonymous.as(KEY).api(AdministrationApi::new);
    admin.createUsers(
        new NewUsers().addUsersItem(new NewUsersUsersInner().externalId(id).managed(true)));
    NewRoomsRoomsInner room =
        new NewRoomsRoomsInner().roomType(RoomType.GROUP).managed(true).name("Ticket");
    admin.createRooms(new NewRooms().addRoomsItem(room.externalId(id).addMemberIdsItem(ref)));
    KodamaApiClient patient = anonymous.as(KEY).inNameOf(ref);
    MessagesApi messages = patient.api(MessagesApi::new);
    Map<String, Object> booked = Map.of("booked", true);

    admin.changeKeptRoom(ref, new KeptRoomChange().expectedData(Map.of()).data(booked));
    messages.sendMessage(ref, new MessageRequest().clientId(UUID.randomUUID()).content("Monday"));
    assertThat(awaitFirstMessage(patient, ref).getData()).isEqualTo(booked);
    messages.editMessage(ref, 1L, new MessageEdit().data(booked), null);

    assertThat(messages.editMessage(ref, 1L, new MessageEdit().content("Tuesday"), null).getData())
        .isEqualTo(booked);
  }

  @Test
  void shouldUploadAnAvatarAndReadItsUrl() throws ApiException, IOException {
    File image = folder.resolve("avatar.png").toFile();
    ImageIO.write(new BufferedImage(64, 64, BufferedImage.TYPE_INT_RGB), "png", image);

    assertThat(ann.api(UsersApi::new).putPicture(image).getPictureUrl()).contains("/pictures/");
  }

  @Test
  void shouldChangeOnlyTheFieldsThatAreSet() throws ApiException {
    UsersApi users = ann.api(UsersApi::new);
    users.changeSelf(new SelfChange().status(new Status().text("At lunch")));

    assertThat(users.changeSelf(new SelfChange().jobTitle("Buyer")).getStatus().getText())
        .isEqualTo("At lunch");
    assertThat(users.changeSelf(new SelfChange().status(new Status())).getStatus()).isNull();
  }

  @ParameterizedTest
  @ValueSource(strings = {"invoice.bin", "請求書 1.bin"})
  void shouldSendAndDownloadAFile(String name) throws ApiException, IOException {
    byte[] content = {0, -1, '"', '\n'};
    File source = Files.write(folder.resolve("upload"), content).toFile();
    String roomId = createGroup();
    FilesApi files = ann.api(FilesApi::new);

    String fileId = files.sendFile(roomId, source, name).getFileId();
    ann.api(MessagesApi::new)
        .sendMessage(
            roomId, new MessageRequest().clientId(UUID.randomUUID()).addFileIdsItem(fileId));

    assertThat(awaitFirstMessage(ann, roomId).getLastMessage().getFiles())
        .extracting(ModelFile::getName)
        .containsExactly(name);
    File download = files.getFile(FilesApi.APIGetFileRequest.newBuilder().fileId(fileId).build());
    assertThat(download).hasBinaryContent(content);
  }

  @Test
  void shouldNameAFileThatCannotBeRead() {
    File missing = folder.resolve("missing.png").toFile();

    assertThatThrownBy(() -> ann.api(UsersApi::new).putPicture(missing))
        .isInstanceOf(ApiException.class)
        .hasMessageContaining("Cannot read the file " + missing);
  }

  @Test
  void shouldShareRefreshedTokensWithTheHandWrittenClient() throws ApiException {
    Session session = register("mei");
    Session expired =
        new Session(session.user(), "expired", session.refreshToken(), 0, session.deviceId());
    List<Session> refreshed = new ArrayList<>();
    RefreshingTokens tokens = RefreshingTokens.of(handWritten, expired, refreshed::add);
    UsersApi users = anonymous.as(tokens).api(UsersApi::new);

    assertThat(users.getSelf().getUsername()).isEqualTo("mei");
    assertThat(handWritten.as(tokens).me().username()).isEqualTo("mei");
    assertThat(refreshed).hasSize(1);

    tokens.token(TokenSupplier.Need.FRESH);
    assertThat(users.getSelf().getUsername()).isEqualTo("mei");
    assertThat(refreshed).hasSize(2);
  }

  @Test
  void shouldThrowTheExceptionOfAnEndedSession() {
    Session session = register("sora");
    handWritten.as(session.accessToken()).logout(session.refreshToken());
    Session expired =
        new Session(session.user(), "expired", session.refreshToken(), 0, session.deviceId());
    KodamaApiClient client = anonymous.as(RefreshingTokens.of(handWritten, expired, _ -> {}));

    assertThatThrownBy(client.api(UsersApi::new)::getSelf)
        .isInstanceOf(UnauthenticatedException.class);
  }

  @Test
  void shouldActForAUserWithAnApiKey() throws ApiException {
    KodamaApiClient backend = anonymous.as(KEY).inNameOf(annSession.user().userId());

    assertThat(backend.api(UsersApi::new).getSelf().getUsername()).isEqualTo("ann");
  }

  @Test
  void shouldReturnTheProblemOfARejectedRequest() {
    ApiException error =
        catchThrowableOfType(ApiException.class, anonymous.api(UsersApi::new)::getSelf);

    assertThat(error.getCode()).isEqualTo(401);
    assertThat(KodamaApiClient.problem(error).map(Problem::getCode))
        .contains(Problem.CodeEnum.UNAUTHENTICATED);
  }

  @Test
  void shouldCallOperationsOutsideTheApiPath() throws ApiException {
    OperationApi operations = anonymous.api(OperationApi::new);

    assertThat(operations.ready().getChecks()).isNotEmpty().doesNotContainValue(false);
    assertThat(operations.webUi()).containsIgnoringCase("<!doctype html>");
  }
}
