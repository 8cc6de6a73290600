/**
 * Reads the Kafka of a link for an operator, who has no credentials for it: topics with their
 * configs, groups, open transactions, and all that stays behind. Nothing here writes to Kafka.
 */
@NullMarked
package io.hadron.links.survey;

import org.jspecify.annotations.NullMarked;
