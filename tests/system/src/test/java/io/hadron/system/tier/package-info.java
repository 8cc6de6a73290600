/** Tests and measures tiered storage with MinIO. */
@NullMarked
package io.hadron.system.tier;

import org.jspecify.annotations.NullMarked;
