/** The requests of backups and restores: the cut, the state of pipelines, users and tokens. */
@NullMarked
package io.hadron.server.api.backup;

import org.jspecify.annotations.NullMarked;
