package io.kodama.feature.importexport.exports;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.schema.TableLifecycle;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

class OmittedDataTest {

  @Test
  void shouldNameEveryTableThatIsNotExportedInFull() {
    assertThat(Arrays.stream(OmittedData.values()).flatMap(data -> data.tables().stream()))
        .as("the tables that omitted.txt describes, compared with `export` in tables.yaml")
        .containsExactlyInAnyOrderElementsOf(
            TableLifecycle.tables(table -> table.export().is("omitted", "partial")));
  }
}
