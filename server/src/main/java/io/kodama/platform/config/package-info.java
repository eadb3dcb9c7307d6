/**
 * Loads and validates the configuration. Values come from the defaults, a YAML file, the
 * environment and flags, in increasing precedence. Each error states the key, the value and the
 * allowed range. This package declares the settings that many packages share. Other packages
 * declare theirs as a {@link io.kodama.platform.config.SettingsGroup}.
 */
@NullMarked
package io.kodama.platform.config;

import org.jspecify.annotations.NullMarked;
