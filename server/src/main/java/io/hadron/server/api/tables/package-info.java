/** The list of all tables. It lies above the features, which lie above the door. */
@NullMarked
package io.hadron.server.api.tables;

import org.jspecify.annotations.NullMarked;
