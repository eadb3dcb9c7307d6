/**
 * Imports users, rooms and messages from other chat products. Each format is read as a {@link
 * io.kodama.feature.importexport.imports.ImportSource}; its messages are sorted and stored as
 * ordinary history.
 */
@NullMarked
package io.kodama.feature.importexport.imports;

import org.jspecify.annotations.NullMarked;
