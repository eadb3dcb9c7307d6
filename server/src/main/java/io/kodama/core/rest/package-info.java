/** HTTP API infrastructure: routing, authentication, rate limits, JSON, errors and streaming. */
@NullMarked
package io.kodama.core.rest;

import org.jspecify.annotations.NullMarked;
