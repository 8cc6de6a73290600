package io.hadron.ddl;

import com.cronutils.model.definition.CronDefinitionBuilder;
import com.cronutils.model.field.CronField;
import com.cronutils.model.field.CronFieldName;
import com.cronutils.model.field.expression.On;
import com.cronutils.model.field.value.SpecialChar;
import com.cronutils.model.time.generator.FieldValueGeneratorFactory;
import com.cronutils.parser.CronParser;
import io.hadron.core.model.Cron;
import io.hadron.core.model.Names;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Parses the five fields of crontab. The library gives the values of each field, but no times. */
final class CronText {
    private static final int MAX_LENGTH = 255;

    /** The library reads more, such as alternatives, and ignores the rest of "1-5/2/3". */
    private static final Pattern ITEM =
            Pattern.compile("(\\*|(\\d{1,2}|[A-Z]{3})(-(\\d{1,2}|[A-Z]{3}))?)(/\\d{1,2})?");

    private static final Map<String, String> NICKNAMES =
            Map.of(
                    "@HOURLY",
                    "0 * * * *",
                    "@DAILY",
                    "0 0 * * *",
                    "@MIDNIGHT",
                    "0 0 * * *",
                    "@WEEKLY",
                    "0 0 * * 0",
                    "@MONTHLY",
                    "0 0 1 * *",
                    "@YEARLY",
                    "0 0 1 1 *",
                    "@ANNUALLY",
                    "0 0 1 1 *");

    /** The library's UNIX dialect turns 7 into 0 before it reads a range, which breaks "0-7". */
    private static final CronParser PARSER =
            new CronParser(
                    CronDefinitionBuilder.defineCron()
                            .withMinutes()
                            .withStrictRange()
                            .and()
                            .withHours()
                            .withStrictRange()
                            .and()
                            .withDayOfMonth()
                            .supportsL()
                            .withStrictRange()
                            .and()
                            .withMonth()
                            .withStrictRange()
                            .and()
                            .withDayOfWeek()
                            .withValidRange(0, 7)
                            .withMondayDoWValue(1)
                            .withStrictRange()
                            .and()
                            .instance());

    private CronText() {}

    /** Throws IllegalArgumentException with a description of the error. */
    static Cron parse(String written) {
        if (written.length() > MAX_LENGTH) {
            throw new IllegalArgumentException("has more than " + MAX_LENGTH + " characters");
        }
        String plain = written.strip().replaceAll("\\s+", " ").toUpperCase(Locale.ROOT);
        String text = NICKNAMES.getOrDefault(plain, plain);
        checkShape(text.split(" "), written);
        Map<CronFieldName, CronField> fields = fields(text);
        long weekdays = bits(fields, CronFieldName.DAY_OF_WEEK);
        return new Cron(
                text,
                bits(fields, CronFieldName.MINUTE),
                bits(fields, CronFieldName.HOUR),
                bits(fields, CronFieldName.DAY_OF_MONTH),
                bits(fields, CronFieldName.MONTH),
                (weekdays | (weekdays >>> 7)) & 0x7f);
    }

    private static void checkShape(String[] fields, String written) {
        if (fields.length != 5) {
            throw new IllegalArgumentException(
                    "needs five fields (minute, hour, day, month, weekday), such as \"0 2 * * *\"; found "
                            + Names.quoted(written));
        }
        for (int i = 0; i < fields.length; i++) {
            boolean lastDay = i == 2 && fields[i].equals("L");
            if (!lastDay
                    && !Arrays.stream(fields[i].split(",", -1)).allMatch(ITEM.asMatchPredicate())) {
                throw new IllegalArgumentException(
                        Names.quoted(fields[i]) + " must look like *, 5, 1-5, */15 or 1,15");
            }
        }
    }

    private static Map<CronFieldName, CronField> fields(String text) {
        try {
            // SUN is 7 for the library, so no range or step could begin with it.
            return PARSER.parse(text.replaceAll("(?<!-)SUN(?=\\S*$)(-SUN)?", "0"))
                    .retrieveFieldsAsMap();
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    Names.quoted(text)
                            + ": "
                            + Objects.requireNonNullElse(e.getCause(), e).getMessage(),
                    e);
        }
    }

    private static long bits(Map<CronFieldName, CronField> fields, CronFieldName name) {
        CronField field = Objects.requireNonNull(fields.get(name));
        if (field.getExpression() instanceof On on
                && on.getSpecialChar().getValue() == SpecialChar.L) {
            return 1;
        }
        return IntStream.rangeClosed(
                        field.getConstraints().getStartRange(),
                        field.getConstraints().getEndRange())
                .filter(FieldValueGeneratorFactory.forCronField(field)::isMatch)
                .mapToLong(value -> 1L << value)
                .sum();
    }
}
