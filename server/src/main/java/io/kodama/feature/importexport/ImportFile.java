package io.kodama.feature.importexport;

import io.kodama.feature.users.csv.ImportEncoding;
import java.nio.file.Path;
import java.time.ZoneId;
import org.jspecify.annotations.Nullable;

/**
 * A file to import, with what it may not state itself.
 *
 * @param zone the time zone of timestamps that specify none
 * @param encoding the encoding of a text file without a byte order mark; null for UTF-8
 */
public record ImportFile(Path path, ZoneId zone, @Nullable ImportEncoding encoding) {}
