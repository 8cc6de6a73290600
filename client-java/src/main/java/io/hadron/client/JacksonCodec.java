package io.hadron.client;

import java.lang.reflect.Method;

/** Calls Jackson by reflection: versions 2 and 3 have the same methods in different packages. */
final class JacksonCodec<T> implements Codec<T> {
    private static final String JACKSON_2 = "com.fasterxml.jackson.databind.";

    private final Class<T> type;
    private final Object mapper;
    private final Method write;
    private final Method read;

    JacksonCodec(Class<T> type, Object mapper) {
        this.type = type;
        this.mapper = mapper;
        try {
            write = mapper.getClass().getMethod("writeValueAsBytes", Object.class);
            read = mapper.getClass().getMethod("readValue", byte[].class, Class.class);
        } catch (NoSuchMethodException e) {
            throw new IllegalArgumentException(
                    mapper.getClass() + " is not an ObjectMapper of Jackson", e);
        }
    }

    static Object newMapper() {
        try {
            try {
                return Class.forName("tools.jackson.databind.json.JsonMapper")
                        .getConstructor()
                        .newInstance();
            } catch (ClassNotFoundException e) {
                return newMapper2();
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(
                    "Codec.json needs Jackson: add the dependency com.fasterxml.jackson.core:jackson-databind",
                    e);
        }
    }

    /** Gives version 2 the defaults of version 3 for unknown fields, trailing text and dates. */
    private static Object newMapper2() throws ReflectiveOperationException {
        Object mapper = Class.forName(JACKSON_2 + "ObjectMapper").getConstructor().newInstance();
        mapper.getClass().getMethod("findAndRegisterModules").invoke(mapper);
        configure(mapper, "DeserializationFeature", "FAIL_ON_UNKNOWN_PROPERTIES", false);
        configure(mapper, "DeserializationFeature", "FAIL_ON_TRAILING_TOKENS", true);
        configure(mapper, "SerializationFeature", "WRITE_DATES_AS_TIMESTAMPS", false);
        return mapper;
    }

    private static void configure(Object mapper, String kind, String feature, boolean on)
            throws ReflectiveOperationException {
        Class<?> features = Class.forName(JACKSON_2 + kind);
        mapper.getClass()
                .getMethod("configure", features, boolean.class)
                .invoke(mapper, features.getField(feature).get(null), on);
    }

    @Override
    public byte[] encode(T value) {
        return (byte[]) call(write, value);
    }

    @Override
    @SuppressWarnings("unchecked") // Class.cast refuses the boxes of primitive types
    public T decode(byte[] bytes) {
        return (T) call(read, bytes, type);
    }

    private Object call(Method method, Object... arguments) {
        try {
            Object result = method.invoke(mapper, arguments);
            if (result == null) {
                throw new IllegalArgumentException("the value is the JSON null");
            }
            return result;
        } catch (ReflectiveOperationException e) {
            if (e.getCause() instanceof Error fatal) {
                throw fatal;
            }
            throw new IllegalArgumentException(
                    "cannot convert between JSON and " + type.getName() + ": " + e.getCause(), e);
        }
    }
}
