/**
 * The workday workload: a team of users who read and write as the web app does. During a run, all
 * mutable state of this package is confined to one event loop.
 */
@NullMarked
package io.kodama.bench.workday;

import org.jspecify.annotations.NullMarked;
