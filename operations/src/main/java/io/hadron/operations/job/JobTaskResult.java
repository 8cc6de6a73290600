package io.hadron.operations.job;

import com.fasterxml.jackson.annotation.JsonUnwrapped;

/**
 * The result of one task of a job.
 *
 * @param task the place of its input in the listing, from 0
 * @param input the name of the file or record
 * @param worker the worker that has finished it
 */
public record JobTaskResult(
        long task, String input, String worker, @JsonUnwrapped JobValue result) {}
