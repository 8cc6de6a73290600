/**
 * Logins by password, token and OpenID Connect. Sessions live in the cluster's metadata, and a
 * login in progress lives in the browser, so any node can answer.
 */
@NullMarked
package io.hadron.gateway.session;

import org.jspecify.annotations.NullMarked;
