/**
 * The configuration, as self-validating records. Each error states the key, the value and the
 * allowed range. Values come from the defaults, a YAML file, the environment and flags, in
 * increasing precedence ({@code SettingsCatalog}).
 */
@NullMarked
package io.kodama.platform.config;

import org.jspecify.annotations.NullMarked;
