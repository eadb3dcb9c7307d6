package io.kodama.feature.importexport.imports;

import io.kodama.feature.emoji.CustomEmojiService;
import io.kodama.feature.emoji.CustomEmojiService.Outcome;
import io.kodama.feature.emoji.CustomEmojiStore;
import io.kodama.feature.importexport.imports.ImportReport.Kind;
import io.kodama.feature.importexport.imports.ImportReport.Result;
import io.kodama.model.EmojiName;
import io.kodama.model.UserId;
import io.kodama.platform.capacity.OverloadException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;
import java.util.Optional;

/**
 * Imports custom emoji. An existing emoji with the same name is left unchanged. Not thread-safe.
 */
final class CustomEmojiImporter {

  private final ImportDependencies ports;
  private final ImportSource source;
  private final ImportReport report;
  private final ImportAccountMatcher accounts;
  private final CustomEmojiService maker;

  /** The creator id for emoji whose creator has no account. */
  private final UserId unknownCreator;

  CustomEmojiImporter(
      ImportDependencies ports,
      ImportSource source,
      ImportReport report,
      ImportAccountMatcher accounts) {
    this.accounts = accounts;
    this.ports = ports;
    this.source = source;
    this.report = report;
    this.maker = new CustomEmojiService(ports.emoji(), ports.clock());
    this.unknownCreator = new UserId(ports.ids().getAsLong());
  }

  void importEmoji(ImportContents.CustomEmoji custom) {
    SourceFile emoji = custom.image();
    String label = ":" + emoji.name() + ":";
    Optional<EmojiName> name = EmojiName.of(emoji.name());
    if (name.isEmpty()) {
      report.skipped(Kind.EMOJI, SkipReason.BAD_NAME, label);
    } else if (ports.emoji().find(name.get()).isPresent()) {
      report.add(Kind.EMOJI, Result.THERE_ALREADY);
    } else if (!ports.files().isAvailable(emoji)) {
      report.skipped(Kind.EMOJI, emoji.skipReason(), emoji.describe(label));
    } else {
      report.add(Kind.EMOJI, Result.IMPORTED);
      if (!ports.isDryRun()) {
        UserId creator = custom.addedBy() == null ? null : accounts.userId(custom.addedBy());
        add(name.get(), emoji, label, creator == null ? unknownCreator : creator);
      }
    }
  }

  private void add(EmojiName name, SourceFile emoji, String label, UserId creator) {
    try (InputStream bytes = ports.files().open(source, emoji)) {
      byte[] image = bytes.readNBytes(CustomEmojiService.MAX_IMAGE_BYTES + 1);
      Outcome outcome =
          image.length > CustomEmojiService.MAX_IMAGE_BYTES
              ? new Outcome.TooLarge()
              : maker.put(name, image, creator);
      switch (outcome) {
        case Outcome.Added _ -> {}
        case Outcome.InvalidImage() ->
            report.failed(Kind.EMOJI, label, "its image is not a valid PNG, JPEG, WebP or GIF");
        case Outcome.TooLarge() -> report.failed(Kind.EMOJI, label, "its image is too large");
        case Outcome.TooMany() ->
            report.failed(
                Kind.EMOJI,
                label,
                "the server has reached the limit of "
                    + CustomEmojiStore.MAX_EMOJI
                    + " custom emoji");
      }
    } catch (IOException | OverloadException e) {
      report.failed(Kind.EMOJI, label, Objects.requireNonNullElse(e.getMessage(), e.toString()));
    }
  }
}
