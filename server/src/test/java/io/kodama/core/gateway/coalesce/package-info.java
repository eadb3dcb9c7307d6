@NullMarked
package io.kodama.core.gateway.coalesce;

import org.jspecify.annotations.NullMarked;
