/**
 * The rules of key compaction: when a replica cleans its log, which records stay, and when all
 * replicas may remove a tombstone.
 */
@NullMarked
package io.hadron.core.compaction;

import org.jspecify.annotations.NullMarked;
