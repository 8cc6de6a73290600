package io.hadron.core.tier;

/**
 * A missing or corrupt file, and the offsets that cannot be read because of it.
 *
 * @param to the first offset after the damage
 * @param reason continues a sentence that begins with the file, such as "is missing"
 */
public record PackDamage(String file, long from, long to, String reason) {
    public String what() {
        return "the tier's file "
                + file
                + " "
                + reason
                + " (offsets "
                + from
                + " to "
                + (to - 1)
                + ")";
    }
}
