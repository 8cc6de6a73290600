/**
 * The drivers' view of a client, whatever its protocol: a reply for each request, a feed for each
 * channel, and reference-counted payloads.
 */
@NullMarked
package io.hadron.control.session;

import org.jspecify.annotations.NullMarked;
