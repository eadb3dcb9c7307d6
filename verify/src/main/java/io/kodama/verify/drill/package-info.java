/**
 * The disaster recovery drill. Users chat on a fully redundant cluster while one node of each
 * service is killed in turn. Then all data is lost after an operator mistake and restored from a
 * backup.
 */
@NullMarked
package io.kodama.verify.drill;

import org.jspecify.annotations.NullMarked;
