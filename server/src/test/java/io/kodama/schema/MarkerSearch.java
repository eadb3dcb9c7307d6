package io.kodama.schema;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kodama.platform.runtime.FileTree;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.FieldInfos;
import org.apache.lucene.index.MultiTerms;
import org.apache.lucene.index.Term;
import org.apache.lucene.index.Terms;
import org.apache.lucene.index.TermsEnum;
import org.apache.lucene.store.FSDirectory;

/** Finds a lowercase word in everything that an embedded server stores. */
record MarkerSearch(Catalog catalog, Path dataDirectory) {

  /** Returns the tables that contain a word in any column, as text, bytes or Base64. */
  List<String> inTables(String word) {
    String pattern =
        String.join(
            "|",
            word,
            HexFormat.of().formatHex(word.getBytes(UTF_8)),
            Base64.getEncoder()
                .encodeToString(word.getBytes(UTF_8))
                .substring(0, word.length() / 3 * 4));
    return catalog.values(
        catalog.objects(SchemaObject.Kind.TABLE).stream()
            .map(
                table ->
                    "(SELECT '%1$s' FROM %1$s t WHERE t::text ~* '%2$s' LIMIT 1)"
                        .formatted(table.name(), pattern))
            .collect(Collectors.joining(" UNION ALL ")));
  }

  /** Returns the words with a marker in the rows {@code t} of a table that match a condition. */
  List<String> words(String marker, String table, String condition) {
    return catalog.values(
        "SELECT DISTINCT (regexp_matches(t::text, '%s[0-9]*', 'g'))[1] FROM %s t WHERE %s"
            .formatted(marker, table, condition));
  }

  /** Returns the files that contain a word, except those of PostgreSQL. */
  List<Path> inFiles(String word) throws IOException {
    List<Path> found = new ArrayList<>();
    for (Path entry : FileTree.list(dataDirectory, "*")) {
      for (Path file : entry.endsWith("postgres") ? List.<Path>of() : files(entry)) {
        if ((file + Files.readString(file, StandardCharsets.ISO_8859_1)).contains(word)) {
          found.add(dataDirectory.relativize(file));
        }
      }
    }
    return found;
  }

  /**
   * Returns the terms of the committed search index that contain a word, including those of deleted
   * documents.
   */
  List<String> inIndex(String word) throws IOException {
    List<String> found = new ArrayList<>();
    for (Path file : files(dataDirectory.resolve("search"))) {
      if (file.getFileName().toString().startsWith("segments_")) {
        try (FSDirectory directory = FSDirectory.open(file.getParent());
            DirectoryReader index = DirectoryReader.open(directory)) {
          for (String field : FieldInfos.getIndexedFields(index)) {
            Terms terms = MultiTerms.getTerms(index, field);
            for (TermsEnum each = terms == null ? TermsEnum.EMPTY : terms.iterator();
                each.next() != null; ) {
              found.add(Term.toString(each.term()));
            }
          }
        }
      }
    }
    return found.stream().filter(term -> term.contains(word)).toList();
  }

  private static List<Path> files(Path root) throws IOException {
    try (Stream<Path> paths = Files.walk(root)) {
      return paths.filter(Files::isRegularFile).toList();
    }
  }
}
