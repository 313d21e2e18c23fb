package org.chancery.console.workbench;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.LocalDateTime;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.chancery.engine.api.model.ModelFiles;

/** Writes a service's files, byte for byte, as a reproducible ZIP archive. */
public final class PackArchiveWriter {

    private static final LocalDateTime FIXED_TIMESTAMP = LocalDateTime.of(2000, 1, 1, 0, 0);

    private PackArchiveWriter() {}

    public static byte[] zip(ModelFiles files) throws IOException {
        ByteArrayOutputStream archive = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(archive)) {
            for (Map.Entry<String, String> file : files.texts().entrySet()) {
                // Files deployed over REST may have any path as their name; prevent path traversal.
                ZipEntry entry = new ZipEntry(file.getKey().replaceAll("[/\\\\:]", "_"));
                entry.setTimeLocal(FIXED_TIMESTAMP);
                zip.putNextEntry(entry);
                zip.write(file.getValue().getBytes(StandardCharsets.UTF_8));
            }
        }
        return archive.toByteArray();
    }
}
