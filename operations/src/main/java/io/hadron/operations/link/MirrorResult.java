package io.hadron.operations.link;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.hadron.operations.schema.ChangeReport;
import java.util.List;

/**
 * The changes that create mirrors, and the objects that follow with them.
 *
 * @param warnings notes for people, such as the objects that were left out
 * @param omissions all that does not carry over from a Kafka; empty for other sources
 */
public record MirrorResult(
        @JsonUnwrapped ChangeReport plan, List<String> warnings, List<Omission> omissions) {}
