/**
 * TLS on the ports for clients: plain and TLS connections on one port, handshakes away from the
 * event loops, and certificates that are renewed while the node runs. It knows nothing of the
 * protocol above it.
 */
@NullMarked
package io.hadron.server.tls;

import org.jspecify.annotations.NullMarked;
