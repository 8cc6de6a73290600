package io.hadron.operations.backup.restore;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.hadron.operations.backup.format.BackupPoint;
import java.util.List;

/**
 * The result of a restore.
 *
 * @param restored the point, with the bytes, streams and instances that were restored
 * @param objects the restored objects
 * @param revived the users and tokens that work again
 * @param warnings what the operator must check
 * @param lacked the wanted parts that the point's run could not save
 */
public record RestoreResult(
        @JsonUnwrapped BackupPoint restored,
        List<String> objects,
        List<String> revived,
        List<String> warnings,
        List<String> lacked) {}
