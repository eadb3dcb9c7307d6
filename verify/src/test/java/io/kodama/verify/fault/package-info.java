/** Tests of fault schedules and outcomes. */
@NullMarked
package io.kodama.verify.fault;

import org.jspecify.annotations.NullMarked;
