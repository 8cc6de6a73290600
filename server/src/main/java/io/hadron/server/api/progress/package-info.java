/** The requests with which links and backups read and install the progress of readers. */
@NullMarked
package io.hadron.server.api.progress;

import org.jspecify.annotations.NullMarked;
