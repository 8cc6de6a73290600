/** The commands for access tokens, users and logins. */
@NullMarked
package io.hadron.cli.access;

import org.jspecify.annotations.NullMarked;
