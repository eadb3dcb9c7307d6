package io.kodama.feature.importexport.imports;

import io.kodama.feature.emoji.EmojiMaker;
import io.kodama.feature.emoji.EmojiMaker.Outcome;
import io.kodama.feature.emoji.EmojiStore;
import io.kodama.feature.importexport.imports.Report.End;
import io.kodama.feature.importexport.imports.Report.Kind;
import io.kodama.feature.importexport.imports.Source.LeftOut;
import io.kodama.feature.importexport.imports.SourceMessage.SourceFile;
import io.kodama.model.EmojiName;
import io.kodama.model.UserId;
import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;
import java.util.Optional;

/**
 * Imports custom emoji. An existing emoji with the same name is left unchanged. Not thread-safe.
 */
final class TeamEmoji {

  private final Importer.Ports ports;
  private final Source source;
  private final Report report;
  private final Accounts accounts;
  private final EmojiMaker maker;

  /** The creator id for emoji whose creator has no account. */
  private final UserId nobody;

  TeamEmoji(Importer.Ports ports, Source source, Report report, Accounts accounts) {
    this.accounts = accounts;
    this.ports = ports;
    this.source = source;
    this.report = report;
    this.maker = new EmojiMaker(ports.emoji(), ports.clock());
    this.nobody = new UserId(ports.ids().getAsLong());
  }

  void bring(Contents.CustomEmoji custom) {
    SourceFile emoji = custom.image();
    String shown = ":" + emoji.name() + ":";
    Optional<EmojiName> name = EmojiName.of(emoji.name());
    if (name.isEmpty()) {
      report.leftOut(Kind.EMOJI, LeftOut.BAD_NAME, shown);
    } else if (ports.emoji().find(name.get()).isPresent()) {
      report.add(Kind.EMOJI, End.THERE_ALREADY);
    } else if (!ports.files().isWithin(emoji)) {
      report.leftOut(Kind.EMOJI, emoji.whyNot(), emoji.shown(shown));
    } else {
      report.add(Kind.EMOJI, End.IMPORTED);
      if (!ports.isTrial()) {
        UserId by = custom.addedBy() == null ? null : accounts.of(custom.addedBy());
        add(name.get(), emoji, shown, by == null ? nobody : by);
      }
    }
  }

  private void add(EmojiName name, SourceFile emoji, String shown, UserId by) {
    try (InputStream bytes = ports.files().open(source, emoji)) {
      byte[] picture = bytes.readNBytes(EmojiMaker.MAX_PICTURE + 1);
      Outcome outcome =
          picture.length > EmojiMaker.MAX_PICTURE
              ? new Outcome.TooLarge()
              : maker.make(name, picture, by);
      switch (outcome) {
        case Outcome.Added _ -> {}
        case Outcome.NoPicture() ->
            report.failed(Kind.EMOJI, shown, "its picture is no PNG, JPEG, WebP or GIF");
        case Outcome.TooLarge() -> report.failed(Kind.EMOJI, shown, "its picture is too large");
        case Outcome.TooMany() ->
            report.failed(
                Kind.EMOJI, shown, "there are " + EmojiStore.MOST + " emoji here already");
      }
    } catch (IOException e) {
      report.failed(Kind.EMOJI, shown, Objects.requireNonNullElse(e.getMessage(), e.toString()));
    }
  }
}
