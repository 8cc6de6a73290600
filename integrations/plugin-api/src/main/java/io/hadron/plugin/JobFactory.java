package io.hadron.plugin;

/** Opens a {@link JobCode}. Documents name it in {@code run}. */
public interface JobFactory extends Factory {
    /**
     * Throws {@link Fatal} for settings that cannot work. After other exceptions the worker tries
     * again.
     */
    JobCode open(Context context) throws Exception;
}
