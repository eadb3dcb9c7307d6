package io.kodama.feature.attachments;

import io.kodama.core.feature.Stores;
import io.kodama.feature.attachments.FilePorts.Kept;
import io.kodama.platform.blob.FileVault;
import io.kodama.platform.config.Config;
import io.kodama.platform.config.TeamConfig;
import io.kodama.platform.image.Previews;
import io.kodama.platform.runtime.Lifecycle;
import io.kodama.platform.runtime.StartFailure;
import io.kodama.platform.telemetry.Metrics;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Who looks after the files that people send. */
public final class FilePlace {

  private FilePlace() {}

  /**
   * @param rules what holds for everybody at the moment
   */
  public static FilePorts open(
      Config config,
      Stores stores,
      Supplier<TeamConfig> rules,
      Metrics metrics,
      LongSupplier ids,
      InstantSource clock,
      Lifecycle lifecycle)
      throws StartFailure {
    FileLinks links = new FileLinks(stores.fileLinkKey(), clock);
    FileVaults.Place place = FileVaults.open(config, metrics, clock, lifecycle).orElse(null);
    if (place == null) {
      return new FilePorts(stores.files(), stores.fileFigures(), links, Optional.empty());
    }
    FileVault vault = place.files();
    Remover remover = new Remover(vault, stores.files(), clock, config.filesRemovedTtl());
    lifecycle.onStop("the remover of files", remover::close);
    remover.start();
    Tally tally = new Tally(stores.fileFigures(), rules);
    lifecycle.onStop("the tally of files", tally::close);
    tally.start(metrics);
    Previews previews = new Previews(config.heifDecoders());
    lifecycle.onStop("previews", previews::close);
    Receiver receiver =
        new Receiver(
            vault,
            stores.files(),
            new Quotas(stores.fileFigures(), rules, clock),
            previews,
            ids,
            clock);
    Uploads uploads =
        new Uploads(vault, place.parts(), stores.uploads(), stores.files(), receiver, ids, clock);
    lifecycle.onStop("uploads", uploads::close);
    uploads.start();
    return new FilePorts(
        stores.files(),
        stores.fileFigures(),
        links,
        Optional.of(new Kept(vault, receiver, uploads)));
  }
}
