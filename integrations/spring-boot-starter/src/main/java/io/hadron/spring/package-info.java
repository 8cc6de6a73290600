/** A client bean, methods for groups and stages, and a health indicator for Spring Boot. */
@NullMarked
package io.hadron.spring;

import org.jspecify.annotations.NullMarked;
