import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.Publisher;
import io.hadron.client.StageOutcome;
import io.hadron.client.StageTask;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.imageio.ImageIO;

/**
 * {@code Documents URL upload FILE...} uploads Markdown files; {@code Documents URL work} handles
 * all stages.
 */
public final class Documents {
    private static final int WIDTH = 120;
    private static final int HEIGHT = 160;

    public static void main(String[] args) throws IOException, InterruptedException {
        try (HadronClient hadron = HadronClient.connect(args[0])) {
            if (args[1].equals("upload")) {
                upload(hadron, List.of(args).subList(2, args.length));
            } else {
                hadron.stage("documents", "text").handle(Documents::text);
                hadron.stage("documents", "thumbnail").handle(Documents::thumbnail);
                hadron.stage("documents", "index").handle(Documents::index).await();
            }
        }
    }

    private static void upload(HadronClient hadron, List<String> files) throws IOException {
        try (Publisher uploads = hadron.publisher("uploads")) {
            for (String file : files) {
                byte[] content = Files.readAllBytes(Path.of(file));
                uploads.publish(Event.ofType("document.uploaded", content).key(file));
            }
        }
    }

    private static StageOutcome text(StageTask task) {
        String plain =
                task.root()
                        .valueText()
                        .replaceAll("\\]\\([^)]*\\)", "")
                        .replaceAll("[\\[\\]#*`|]", "");
        return StageOutcome.done().output("plain", Event.record(null, plain));
    }

    /** Draws the first page from afar: a dot for each character. */
    private static StageOutcome thumbnail(StageTask task) throws IOException {
        List<String> lines = task.root().valueText().lines().toList();
        BufferedImage page = new BufferedImage(WIDTH, HEIGHT, BufferedImage.TYPE_BYTE_GRAY);
        for (int y = 0; y < HEIGHT; y++) {
            String line = y % 2 == 0 && y / 2 < lines.size() ? lines.get(y / 2) : "";
            for (int x = 0; x < WIDTH; x++) {
                page.setRGB(x, y, x < line.length() && line.charAt(x) != ' ' ? 0 : 0xffffff);
            }
        }
        ByteArrayOutputStream png = new ByteArrayOutputStream();
        ImageIO.write(page, "png", png);
        return StageOutcome.done().output("image", Event.record(null, png.toByteArray()));
    }

    private static StageOutcome index(StageTask task) {
        int words = task.input("text.plain").valueText().split("\\s+").length;
        int imageBytes = task.input("thumbnail.image").value().length;
        String entry =
                task.root().keyText()
                        + ": "
                        + words
                        + " words, thumbnail of "
                        + imageBytes
                        + " bytes";
        return StageOutcome.done().output("entry", Event.record(null, entry));
    }
}
