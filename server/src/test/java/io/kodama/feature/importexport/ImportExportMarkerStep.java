package io.kodama.feature.importexport;

import io.kodama.schema.MarkerScenario;
import io.kodama.schema.MarkerStep;

/** Fills this feature's tables with marked data. */
final class ImportExportMarkerStep implements MarkerStep {

  @Override
  public void run(MarkerScenario scenario) {
    scenario.importAccount();
  }
}
