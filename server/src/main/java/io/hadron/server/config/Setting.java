package io.hadron.server.config;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Default and meaning of one setting: a value or a list of values in a config record. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface Setting {
    /** The default, written as in a config file. */
    String value();

    /** Meaning of the setting in one or two sentences, for the reference page. */
    String doc();
}
