/**
 * User lists saved from spreadsheets and directories. {@link io.kodama.feature.users.csv.UserList}
 * extracts the users from a CSV file, detecting its encoding, delimiter and header row.
 */
@NullMarked
package io.kodama.feature.users.csv;

import org.jspecify.annotations.NullMarked;
