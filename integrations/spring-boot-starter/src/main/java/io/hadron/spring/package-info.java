/** A client bean, listener methods and a health indicator for Spring Boot. */
@NullMarked
package io.hadron.spring;

import org.jspecify.annotations.NullMarked;
