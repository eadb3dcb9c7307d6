/** The languages and catalogs in {@code locales}, which the server shares with the web app. */
@NullMarked
package io.kodama.platform.i18n;

import org.jspecify.annotations.NullMarked;
