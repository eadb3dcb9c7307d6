/** Sign-in and directory sync with LDAP and Active Directory. */
@NullMarked
package io.kodama.feature.ldap;

import org.jspecify.annotations.NullMarked;
