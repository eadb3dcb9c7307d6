package io.kodama.architecture;

import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Import and export have large packages, whose insides the rule for packages does not check. */
@Tag("system")
class ImporterCyclesTest {

  private static final class SourceFiles implements SliceAssignment {
    @Override
    public SliceIdentifier getIdentifierOf(JavaClass type) {
      return SliceIdentifier.of(type.getName().replaceFirst("\\$.*", ""));
    }

    @Override
    public String getDescription() {
      return "source files";
    }
  }

  @Test
  void shouldHaveNoCycleBetweenSourceFiles() {
    Path classes = Path.of("target/classes/io/kodama/feature/importexport");

    slices()
        .assignedFrom(new SourceFiles())
        .should()
        .beFreeOfCycles()
        .check(new ClassFileImporter().importPath(classes));
  }
}
