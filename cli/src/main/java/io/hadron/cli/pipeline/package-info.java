/** The commands that show and steer pipelines, and that run a stage as a program. */
@NullMarked
package io.hadron.cli.pipeline;

import org.jspecify.annotations.NullMarked;
