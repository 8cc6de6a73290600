@NullMarked
package io.hadron.control.stream;

import org.jspecify.annotations.NullMarked;
