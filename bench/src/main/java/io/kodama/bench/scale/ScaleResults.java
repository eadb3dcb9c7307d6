package io.kodama.bench.scale;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.kodama.bench.load.Reconciliation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** The raw measurements, from which the report is calculated. */
public final class ScaleResults {
  private static final String FILE = "scale.json";
  private static final ObjectMapper JSON =
      JsonMapper.builder()
          .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
          .enable(SerializationFeature.INDENT_OUTPUT)
          .build();

  @JsonProperty final List<Run> runs = new ArrayList<>();
  @JsonProperty final List<Trial> trials = new ArrayList<>();
  @JsonProperty final List<String> problems = new ArrayList<>();
  @JsonProperty final List<String> notes = new ArrayList<>();

  @JsonProperty
  Reconciliation reconciliation =
      new Reconciliation(0, 0, 0, 0, 0, Map.of(), Map.of(), List.of("The run has not finished."));

  public static ScaleResults read(Path folder) throws IOException {
    return JSON.readValue(folder.resolve(FILE).toFile(), ScaleResults.class);
  }

  public void write(Path folder) throws IOException {
    JSON.writeValue(Files.createDirectories(folder).resolve(FILE).toFile(), this);
  }

  /** Returns the runs with their CPU times corrected by {@link MachineSpeed}. */
  List<Run> correctedRuns() {
    return runs.stream().map(MachineSpeed.fit(runs)::correct).toList();
  }

  /** Returns the corrected runs of a part, with the fewest processes first. */
  List<Run> runsOf(Part part) {
    return correctedRuns().stream()
        .filter(run -> run.part() == part)
        .sorted(Comparator.comparingInt(run -> run.layout().total()))
        .toList();
  }

  CapacitySearch search(int gateways) {
    return new CapacitySearch(
        trials.stream().filter(trial -> trial.gateways() == gateways).toList());
  }
}
