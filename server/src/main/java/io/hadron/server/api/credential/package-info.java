/** The requests about tokens, users and sessions, also for the HTTP gateway. */
@NullMarked
package io.hadron.server.api.credential;

import org.jspecify.annotations.NullMarked;
