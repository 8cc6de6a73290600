/** Certificates and keys in PEM files, read alike by clients and nodes with the JDK alone. */
@NullMarked
package io.hadron.proto.tls;

import org.jspecify.annotations.NullMarked;
