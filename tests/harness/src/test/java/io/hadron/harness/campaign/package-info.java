/** Tests of the order, the verdicts and the pages of the campaigns. */
@NullMarked
package io.hadron.harness.campaign;

import org.jspecify.annotations.NullMarked;
