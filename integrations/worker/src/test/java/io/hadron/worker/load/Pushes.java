package io.hadron.worker.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.HadronClient;
import io.hadron.client.admin.ObjectRef;
import io.hadron.operations.Call;
import io.hadron.operations.plugin.PluginFile;
import io.hadron.operations.plugin.PluginOperations;
import io.hadron.operations.plugin.PushResult;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Builds and pushes plugins for one namespace. */
public record Pushes(HadronClient client, String namespace) implements Call {
    static final String SERVICES = "META-INF/services/io.hadron.plugin.Factory";

    static Map<String, byte[]> entries(String version, Class<?> factory) throws IOException {
        Map<String, byte[]> entries = new TreeMap<>();
        entries.put(SERVICES, bytes("# factories\r\n" + factory.getName() + "\r\n"));
        entries.put("version", bytes(version));
        for (Class<?> type : Samples.class.getNestMembers()) {
            String path = type.getName().replace('.', '/') + ".class";
            try (InputStream in = type.getResourceAsStream("/" + path)) {
                entries.put(path, in.readAllBytes());
            }
        }
        return entries;
    }

    static byte[] zip(Map<String, byte[]> entries) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream out = new ZipOutputStream(bytes)) {
            for (Map.Entry<String, byte[]> entry : entries.entrySet()) {
                out.putNextEntry(new ZipEntry(entry.getKey()));
                out.write(entry.getValue());
            }
        }
        return bytes.toByteArray();
    }

    public static byte[] jar(String version, Class<?> factory) throws IOException {
        return zip(entries(version, factory));
    }

    public static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** Returns the SHA-256. */
    public String push(String name, byte[] content) {
        return push(name, content, _ -> {}).sha256();
    }

    PushResult push(String name, byte[] content, LongConsumer sent) {
        ObjectRef plugin = ref("Plugin", name);
        PluginOperations.checkPush(this, plugin);
        try (PluginFile file =
                PluginFile.copyOf(new ByteArrayInputStream(content), false, this::say)) {
            return PluginOperations.push(this, plugin, file, sent);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public ObjectRef ref(String kind, String name) {
        return new ObjectRef(kind, namespace, name);
    }

    @Override
    public Duration timeout() {
        return Duration.ofMinutes(1);
    }

    @Override
    public ZoneId zone() {
        return ZoneOffset.UTC;
    }

    @Override
    public void say(String text) {
        assertThat(text).doesNotContain("old versions stay");
    }
}
