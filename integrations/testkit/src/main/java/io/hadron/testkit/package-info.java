/** A broker for the tests of applications: {@link io.hadron.testkit.LocalHadron}. */
@NullMarked
package io.hadron.testkit;

import org.jspecify.annotations.NullMarked;
