package io.hadron.core.model;

/**
 * The feature level that a part of a document or a command needs.
 *
 * @param field the path of the field in the document; empty for a command
 * @param clause the start of the refusal, such as "a quota needs"
 */
public record LevelNeed(String field, String clause, int level) {
    public static LevelNeed ofField(String field, String subject, int level) {
        return new LevelNeed(field, subject + " needs", level);
    }

    public static LevelNeed ofCommand(String clause, int level) {
        return new LevelNeed("", clause, level);
    }

    public String text() {
        return clause + " feature level " + level;
    }
}
