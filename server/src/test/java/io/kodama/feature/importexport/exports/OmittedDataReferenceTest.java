package io.kodama.feature.importexport.exports;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.docs.GeneratedPage;
import io.kodama.schema.TableLifecycle;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Generates the list from which {@link OmittedData} writes {@code omitted.txt}. */
class OmittedDataReferenceTest {

  @Test
  void shouldNameEveryTableThatIsNotExportedInFull() {
    assertThat(TableLifecycle.tables(table -> !table.notExported().isEmpty()))
        .as("the tables with `not_exported`, compared with `export` in tables.yaml")
        .containsExactlyInAnyOrderElementsOf(
            TableLifecycle.tables(table -> table.export().is("omitted", "partial")));
  }

  @Test
  void shouldGenerateTheList() throws IOException {
    GeneratedPage.assertWholeFileCurrent(
        Path.of("src/main/resources/omitted-data.txt"),
        TableLifecycle.all().stream()
            .map(TableLifecycle::notExported)
            .filter(text -> !text.isEmpty())
            .distinct()
            .sorted()
            .collect(Collectors.joining("\n", "", "\n")));
  }
}
