package io.hadron.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.Codec;
import io.hadron.client.Delivery;
import io.hadron.client.Outcome;
import java.lang.reflect.Proxy;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.util.ReflectionUtils;

class ListenerMethodTest {
    private static final Delivery MESSAGE =
            (Delivery) new ProxyFactory(new Class<?>[] {Delivery.class}).getProxy();

    interface Billing {
        Outcome declared();
    }

    static class Base {
        /** Null in a proxy, which runs no constructor. */
        final Outcome answer = Outcome.reject("from the target");

        Outcome inherited() {
            return answer;
        }
    }

    static class Bean extends Base implements Billing {
        @Override
        public Outcome declared() {
            return answer;
        }

        @SuppressWarnings("UnusedMethod") // called by reflection
        private Outcome hidden() {
            return answer;
        }

        static Outcome shared() {
            return Outcome.retryLater();
        }
    }

    private final Bean bean = new Bean();

    private Object proxy(boolean ofClass) {
        ProxyFactory factory = new ProxyFactory(bean);
        factory.setProxyTargetClass(ofClass);
        return factory.getProxy();
    }

    private static ListenerMethod listener(Object bean, String name) {
        return new ListenerMethod(
                bean,
                Objects.requireNonNull(ReflectionUtils.findMethod(Bean.class, name)),
                type -> Codec.text());
    }

    @Test
    void callsReachTheTarget() throws Exception {
        assertThat(listener(bean, "hidden").handle(MESSAGE)).isSameAs(bean.answer);
        assertThat(listener(proxy(false), "declared").handle(MESSAGE)).isSameAs(bean.answer);
        assertThat(listener(proxy(true), "inherited").handle(MESSAGE)).isSameAs(bean.answer);
        assertThat(listener(proxy(true), "shared").handle(MESSAGE)).isEqualTo(Bean.shared());
    }

    @Test
    void methodsThatAProxyCannotPassOnAreRefused() {
        assertThatIllegalStateException()
                .isThrownBy(() -> listener(proxy(true), "hidden"))
                .withMessageContaining("hidden");
        assertThatIllegalStateException()
                .isThrownBy(() -> listener(proxy(false), "inherited"))
                .withMessageContaining("inherited");
    }

    static class Prices {
        Outcome nullable(@Nullable String price) {
            return price == null ? Outcome.ack() : Outcome.retryLater();
        }

        void required(String price) {}
    }

    private static Outcome withoutValue(String name) throws Exception {
        Delivery tombstone =
                (Delivery)
                        Proxy.newProxyInstance(
                                Delivery.class.getClassLoader(),
                                new Class<?>[] {Delivery.class},
                                (self, method, arguments) -> null);
        return new ListenerMethod(
                        new Prices(),
                        Prices.class.getDeclaredMethod(name, String.class),
                        type -> Codec.text())
                .handle(tombstone);
    }

    @Test
    void onlyANullableParameterTakesATombstone() throws Exception {
        assertThat(withoutValue("nullable")).isEqualTo(Outcome.ack());
        assertThatThrownBy(() -> withoutValue("required")).hasMessageContaining("@Nullable");
    }
}
