package io.hadron.core.text;

import static io.hadron.core.text.PrometheusText.label;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PrometheusTextTest {
    @Test
    void writesTypesHelpAndEscapedLabels() {
        PrometheusText page = new PrometheusText("app_");
        page.metric("age_seconds", "The age.").series(1.5);
        page.metric("unknown");
        page.metric("events_total").series(7L, label("id", 3), label("event", "a\"b\\c\nd"));

        assertThat(page)
                .hasToString(
                        """
                        # HELP app_age_seconds The age.
                        # TYPE app_age_seconds gauge
                        app_age_seconds 1.5
                        # TYPE app_unknown gauge
                        # TYPE app_events_total counter
                        app_events_total{id="3",event="a\\"b\\\\c\\nd"} 7
                        """);
    }
}
