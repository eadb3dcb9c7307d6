package io.kodama.platform.blob.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kodama.local.S3Server;
import io.kodama.model.FileId;
import io.kodama.platform.blob.FileVault;
import io.kodama.platform.blob.FileVaultContractTest;
import io.kodama.platform.blob.Source;
import io.kodama.platform.config.S3Config;
import io.kodama.platform.config.S3Config.Checksums;
import io.kodama.platform.telemetry.Metrics;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class S3VaultIT extends FileVaultContractTest {

  private static final FileId ID = new FileId(7);

  /** One full part and a few bytes of a second. */
  private static final int LARGE = (16 << 20) + 99;

  @TempDir Path folder;

  private final String prefix = UUID.randomUUID().toString();
  private final List<AutoCloseable> open = new ArrayList<>();

  @AfterEach
  void close() throws Exception {
    for (AutoCloseable one : open.reversed()) {
      one.close();
    }
  }

  @Override
  protected FileVault open() throws IOException {
    return open(TestStore.at(TestStore.port(), prefix, folder));
  }

  private S3Vault open(S3Config config) throws IOException {
    S3Vault vault = new S3Vault(config, new Metrics(), InstantSource.system());
    open.add(vault);
    return vault;
  }

  private BadStore badStore() throws IOException {
    BadStore store = new BadStore(TestStore.port());
    open.add(store);
    return store;
  }

  private static byte[] random(int length) {
    byte[] bytes = new byte[length];
    new Random(length).nextBytes(bytes);
    return bytes;
  }

  private static byte[] all(Source file) throws IOException {
    try (InputStream in = file.read(0, file.size())) {
      return in.readAllBytes();
    }
  }

  @ParameterizedTest
  @EnumSource
  void shouldKeepALargeFileInParts(Checksums checksums) throws IOException {
    S3Vault vault =
        open(TestStore.at(TestStore.port(), prefix, folder, checksums, S3Server.SECRET_KEY));
    byte[] bytes = random(LARGE);

    vault.keep(ID, Files.write(vault.newDraft(), bytes));

    assertThat(all(vault.find(ID).orElseThrow())).isEqualTo(bytes);
  }

  @Test
  void shouldHaveNoMorePartsThanAStoreTakes() {
    assertThat(Upload.partSize(LARGE)).isEqualTo(16 << 20);
    long terabyte = 1L << 40;
    assertThat(terabyte / Upload.partSize(terabyte)).isLessThan(10_000);
  }

  @ParameterizedTest
  @EnumSource
  void shouldKeepNothingOfWhatBreaksOff(Checksums checksums) throws IOException {
    BadStore store = badStore();
    S3Vault vault =
        open(TestStore.at(store.port(), prefix, folder, checksums, S3Server.SECRET_KEY));
    Path draft = Files.write(vault.newDraft(), random(1_000_000));

    store.have(new BadStore.Day.CutUpload(300_000));

    assertThatThrownBy(() -> vault.keep(ID, draft)).isInstanceOf(IOException.class);
    assertThat(draft).exists();
    store.have(new BadStore.Day.Good());
    assertThat(vault.find(ID)).isEmpty();
    vault.keep(ID, draft);
    assertThat(vault.find(ID)).isPresent();
  }

  @Test
  void shouldTakeUpADownloadThatBreaksOff() throws IOException {
    BadStore store = badStore();
    S3Vault vault = open(TestStore.at(store.port(), prefix, folder));
    byte[] bytes = random(1_000_000);
    vault.keep(ID, Files.write(vault.newDraft(), bytes));
    Source file = vault.find(ID).orElseThrow();

    store.have(new BadStore.Day.CutDownload(300_000)); // Applies to every connection.

    assertThat(all(file)).isEqualTo(bytes);
  }

  @Test
  void shouldSayWhenADownloadCannotBeFinished() throws IOException {
    BadStore store = badStore();
    S3Vault vault = open(TestStore.at(store.port(), prefix, folder));
    vault.keep(ID, Files.write(vault.newDraft(), random(1_000_000)));
    Source file = vault.find(ID).orElseThrow();
    try (InputStream in = file.read(0, file.size())) {
      assertThat(in.readNBytes(1000)).hasSize(1000);

      store.have(new BadStore.Day.Busy());

      assertThatThrownBy(in::readAllBytes).isInstanceOf(IOException.class);
    }
    assertThatThrownBy(() -> vault.find(ID)).isInstanceOf(IOException.class);
  }

  @Test
  void shouldRefuseAWrongKey() throws IOException {
    S3Vault vault =
        open(TestStore.at(TestStore.port(), prefix, folder, Checksums.REQUIRED, "wrong"));

    assertThatThrownBy(vault::prepare).isInstanceOf(RefusedException.class);
  }

  @Test
  void shouldMakeItsBucket() throws IOException {
    S3Config usual = TestStore.at(TestStore.port(), prefix, folder);
    S3Config other =
        new S3Config(
            usual.endpoint(),
            usual.region(),
            "b" + prefix,
            "",
            usual.credentials(),
            usual.accessKey(),
            usual.secretKey(),
            usual.sessionToken(),
            true,
            Checksums.REQUIRED,
            usual.timeout(),
            usual.publicEndpoint(),
            folder,
            true);
    S3Vault vault = open(other);

    vault.prepare();
    vault.prepare();
    vault.keep(ID, vault.newDraft());

    assertThat(vault.find(ID)).isPresent();
  }

  @Test
  void shouldSignLinksThatAreTheSameForAnHour() throws Exception {
    Instant hour = Instant.now().truncatedTo(ChronoUnit.HOURS);
    List<URI> links = new ArrayList<>();
    for (int minute : new int[] {0, 59}) {
      S3Vault vault =
          new S3Vault(
              TestStore.at(TestStore.port(), prefix, folder),
              new Metrics(),
              () -> hour.plusSeconds(60L * minute));
      open.add(vault);
      vault.keepPreview(ID, 360, Files.writeString(vault.newDraft(), "small"));
      Source.Remote file = (Source.Remote) vault.findPreview(ID, 360).orElseThrow();
      links.add(file.link("image/jpeg", "inline; filename*=UTF-8''%E8%8A%B1.jpg").orElseThrow());
    }

    assertThat(links.getFirst())
        .isEqualTo(links.getLast())
        .asString()
        .contains("X-Amz-Date=" + hour.toString().replaceAll("[-:]", ""));
    try (HttpClient http = HttpClient.newHttpClient()) {
      var answer =
          http.send(HttpRequest.newBuilder(links.getFirst()).build(), BodyHandlers.ofString());
      assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
      assertThat(answer.body()).isEqualTo("small");
      assertThat(answer.headers().firstValue("Content-Type")).contains("image/jpeg");
      assertThat(answer.headers().firstValue("Content-Disposition"))
          .contains("inline; filename*=UTF-8''%E8%8A%B1.jpg");
      URI forged = URI.create(links.getFirst().toString().replace("-360", "-361"));
      assertThat(
              http.send(HttpRequest.newBuilder(forged).build(), BodyHandlers.ofString())
                  .statusCode())
          .isEqualTo(403);
    }
  }
}
