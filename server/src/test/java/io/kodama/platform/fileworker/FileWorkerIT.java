package io.kodama.platform.fileworker;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.kodama.platform.document.DocumentFormat;
import io.kodama.platform.fileworker.WorkerProcess.Kind;
import io.kodama.platform.image.ImageSize;
import io.kodama.platform.image.ThumbnailRenderer;
import java.awt.Color;
import java.awt.image.BufferedImage;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.FutureTask;
import javax.imageio.ImageIO;
import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.PDPageContentStream;
import org.apache.pdfbox.pdmodel.PDResources;
import org.apache.pdfbox.pdmodel.common.PDRectangle;
import org.apache.pdfbox.pdmodel.encryption.AccessPermission;
import org.apache.pdfbox.pdmodel.encryption.StandardProtectionPolicy;
import org.apache.pdfbox.pdmodel.graphics.form.PDFormXObject;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** Tests thumbnails with the real worker process. */
@Tag("system")
class FileWorkerIT {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  @TempDir Path folder;

  private FileWorker previews = new FileWorker(List.of(), TIMEOUT);

  @AfterEach
  void stop() {
    previews.close();
  }

  private Path target(int width) {
    return folder.resolve(width + ".jpg");
  }

  private Optional<ImageSize> render(Path file) throws IOException {
    SequencedMap<Integer, Path> targets = new LinkedHashMap<>();
    for (int width : ThumbnailRenderer.WIDTHS.reversed()) {
      targets.put(width, Files.write(target(width), new byte[0]));
    }
    return previews.generateThumbnails(file, targets);
  }

  private Path save(PDDocument document) throws IOException {
    Path file = folder.resolve("document.pdf");
    document.save(file.toFile());
    return file;
  }

  /** Returns a document with the given number of pages. The upper half of the first page is red. */
  private static PDDocument document(PDRectangle size, int pages) throws IOException {
    PDDocument document = new PDDocument();
    for (int i = 0; i < pages; i++) {
      document.addPage(new PDPage(size));
    }
    try (PDPageContentStream content = new PDPageContentStream(document, document.getPage(0))) {
      content.setNonStrokingColor(Color.RED);
      content.addRect(0, size.getHeight() / 2, size.getWidth(), size.getHeight() / 2);
      content.fill();
    }
    return document;
  }

  @Test
  void shouldRenderFirstPageOfPdf() throws IOException {
    try (PDDocument document = document(PDRectangle.A4, 2_000)) {
      assertThat(render(save(document))).contains(new ImageSize(1280, 1810));
    }

    BufferedImage page = ImageIO.read(target(360).toFile());
    assertThat(page.getWidth()).isEqualTo(360);
    assertThat(new Color(page.getRGB(180, 100)).getGreen()).as("above").isLessThan(40);
    assertThat(new Color(page.getRGB(180, 400)).getGreen()).as("below").isGreaterThan(240);
  }

  @Test
  void shouldNotRenderEncryptedOrCorruptPdf() throws IOException {
    try (PDDocument document = document(PDRectangle.A4, 1)) {
      byte[] whole = Files.readAllBytes(save(document));
      assertThat(render(Files.write(folder.resolve("cut"), Arrays.copyOf(whole, whole.length / 2))))
          .isEmpty();
      document.protect(new StandardProtectionPolicy("owner", "reader", new AccessPermission()));
      assertThat(render(save(document))).isEmpty();
    }
    assertThat(render(Files.writeString(folder.resolve("none"), "%PDF-1.7 and no more"))).isEmpty();
  }

  @Test
  void shouldLimitSizeOfHugePage() throws IOException {
    try (PDDocument document = document(new PDRectangle(2e8f, 1e8f), 1)) {
      assertThat(render(save(document))).contains(new ImageSize(1280, 640));
    }
  }

  /** Each of ten forms draws the next one ten times. */
  private static void makeEndless(PDDocument document) throws IOException {
    PDResources resources = new PDResources();
    for (int i = 0; i < 10; i++) {
      PDFormXObject form = new PDFormXObject(document);
      form.setBBox(PDRectangle.A4);
      form.setResources(resources);
      try (OutputStream content = form.getStream().createOutputStream()) {
        content.write((i == 0 ? "0 0 500 500 re f" : "/X Do ".repeat(10)).getBytes(ISO_8859_1));
      }
      resources = new PDResources();
      resources.put(COSName.getPDFName("X"), form);
    }
    document.getPage(0).setResources(resources);
    try (PDPageContentStream content = new PDPageContentStream(document, document.getPage(0))) {
      content.drawForm((PDFormXObject) resources.getXObject(COSName.getPDFName("X")));
    }
  }

  @Test
  void shouldServeAnotherUserWithTheOnlyProcessWhileAFileIsEndless() throws Exception {
    WorkerPool pool = TestWorkers.poolOfOne();
    previews = new FileWorker(pool, new Kind(List.of(), false), TIMEOUT, true);
    try (PDDocument document = document(PDRectangle.A4, 1);
        var text = new FileWorker(pool, new Kind(List.of(), true), TIMEOUT, false)) {
      Path good = Files.copy(save(document), folder.resolve("good.pdf"));
      makeEndless(document);
      Path endless = save(document);
      var slow =
          new FutureTask<>(() -> text.forUser("ann").extractText(endless, DocumentFormat.PDF));
      Thread.ofVirtual().start(slow);
      WorkerProcess first = await().until(pool::processes, all -> !all.isEmpty()).getFirst();

      assertThat(render(good)).isPresent();

      assertThat(first.isAlive()).isFalse();
      await().until(() -> pool.processes().stream().anyMatch(each -> each.kind().isTextOnly()));
      assertThat(pool.processes()).hasSize(1);
      assertThat(slow).as("started again").isNotDone();
    }
  }

  @Test
  void shouldStartNoProcessAfterItIsClosed() {
    previews.close();

    assertThatThrownBy(() -> render(folder.resolve("any"))).hasMessageContaining("stopped");
  }

  @Test
  void shouldExitWithTheServerWhileItsInputIsOpen() throws Exception {
    Process server = new ProcessBuilder("cat").start();
    Process worker =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-D" + WorkerMain.SERVER_PID + "=" + server.pid(),
                "-cp",
                System.getProperty("java.class.path"),
                WorkerMain.class.getName())
            .start();
    try {
      DataOutputStream request = new DataOutputStream(worker.getOutputStream());
      request.writeByte(WorkerMain.THUMBNAILS);
      request.writeUTF(folder.resolve("missing").toString());
      request.writeInt(0);
      request.flush();
      assertThat(worker.getInputStream().read()).as("a response").isZero();

      server.destroyForcibly();

      await().until(() -> !worker.isAlive());
    } finally {
      server.destroyForcibly();
      worker.destroyForcibly();
    }
  }

  @Test
  void shouldKillADecoderThatExceedsTheMemory() throws IOException {
    Path decoder = writeScript("greedy", "head -c 400M /dev/zero | tail -c 400M | sleep 60");
    var kind = new Kind(List.of(decoder.toString()), false);
    previews = new FileWorker(TestWorkers.poolOfOne(), kind, TIMEOUT, true);

    assertThatThrownBy(
            () -> render(Files.writeString(folder.resolve("heic"), "\0\0\0\030ftypheic")))
        .isInstanceOf(WorkerMemoryException.class);
  }

  @Test
  void shouldTimeOutEndlessPdfAndProcessNext() throws IOException {
    previews = new FileWorker(List.of(), Duration.ofSeconds(1));
    try (PDDocument document = document(PDRectangle.A4, 1)) {
      Path good = Files.copy(save(document), folder.resolve("good.pdf"));
      makeEndless(document);
      assertThatThrownBy(() -> render(save(document))).hasMessage("timed out after 1 s");
      previews.close();
      previews = new FileWorker(List.of(), TIMEOUT);
      assertThat(render(good)).isPresent();
    }
  }

  @Test
  void shouldPrestartAndReuseWorkerProcess() throws IOException {
    previews = new FileWorker(TestWorkers.poolOfOne(), new Kind(List.of(), false), TIMEOUT, true);
    Set<ProcessHandle> others = ProcessHandle.current().children().collect(toSet());

    previews.prepare();

    ProcessHandle started =
        ProcessHandle.current()
            .children()
            .filter(child -> !others.contains(child))
            .findFirst()
            .orElseThrow();
    try (PDDocument document = document(PDRectangle.A4, 1)) {
      assertThat(render(save(document))).isPresent();
    }
    assertThat(started.isAlive()).as("the thumbnail process").isTrue();
    previews.close();
    await().until(() -> !started.isAlive());
  }

  private Path writeScript(String name, String script) throws IOException {
    return Files.setPosixFilePermissions(
        Files.writeString(folder.resolve(name), "#!/bin/sh\n" + script),
        PosixFilePermissions.fromString("rwx------"));
  }

  @Test
  void shouldDecodeHeicWithExternalProgram() throws IOException {
    ImageIO.write(
        new BufferedImage(600, 900, BufferedImage.TYPE_INT_RGB),
        "jpeg",
        folder.resolve("decoded").toFile());
    Path photograph = Files.writeString(folder.resolve("photograph"), "\0\0\0\030ftypheic");
    assertThat(render(photograph)).as("without one").isEmpty();
    previews.close();

    Path decoder =
        writeScript(
            "decoder",
            "grep -q ftypheic \"$1\" && cp '%s' \"$2\"".formatted(folder.resolve("decoded")));
    previews = new FileWorker(List.of("nobody-has-this", decoder.toString()), TIMEOUT);
    assertThat(render(photograph)).contains(new ImageSize(600, 900));
    previews.close();

    Path broken = writeScript("broken", "exit 1");
    previews = new FileWorker(List.of(broken.toString()), TIMEOUT);
    assertThat(render(photograph)).isEmpty();
  }

  /** Uses the output file names of libheif 1.12. */
  @ParameterizedTest
  @ValueSource(strings = {"", "-1"})
  void shouldPreferThePhotoToItsDepthAndGainMaps(String number) throws IOException {
    Path photo = folder.resolve("photo");
    Path map = folder.resolve("map");
    ImageIO.write(new BufferedImage(600, 900, BufferedImage.TYPE_INT_RGB), "jpeg", photo.toFile());
    ImageIO.write(new BufferedImage(60, 90, BufferedImage.TYPE_INT_RGB), "jpeg", map.toFile());
    Path decoder =
        writeScript(
            "decoder",
            "stem=${2%%.jpg}%s; cp '%s' \"$stem.jpg\"; for map in depth urn:com:apple:photo:2020:aux:hdrgainmap; do cp '%s' \"$stem-$map.jpg\"; done"
                .formatted(number, photo, map));
    previews = new FileWorker(List.of(decoder.toString()), TIMEOUT);

    assertThat(render(Files.writeString(folder.resolve("heic"), "\0\0\0\030ftypheic")))
        .contains(new ImageSize(600, 900));
  }

  @Test
  void shouldLogWhyDecoderRejectedPhoto() throws IOException {
    Path decoder =
        writeScript("decoder", "printf 'Too many auxiliary\\nimage references' >&2; exit 1");
    previews = new FileWorker(List.of(decoder.toString()), TIMEOUT);
    Logger logger = (Logger) LoggerFactory.getLogger(WorkerProcess.class);
    ListAppender<ILoggingEvent> log = new ListAppender<>();
    log.start();
    logger.addAppender(log);
    try {
      assertThat(render(Files.writeString(folder.resolve("heic"), "\0\0\0\030ftypheic"))).isEmpty();
    } finally {
      logger.detachAppender(log);
    }

    assertThat(log.list)
        .extracting(ILoggingEvent::getFormattedMessage)
        .anySatisfy(
            line ->
                assertThat(line)
                    .contains(
                        decoder + " exited with status 1: Too many auxiliary image references")
                    .contains("libheif 1.18"));
  }
}
