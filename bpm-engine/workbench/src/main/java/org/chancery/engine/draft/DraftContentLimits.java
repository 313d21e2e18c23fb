package org.chancery.engine.draft;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.regex.Pattern;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.workbench.DraftService;

/** Enforces limits on draft content, because every voter stores it permanently. */
final class DraftContentLimits {

    static final int MAX_OPEN_DRAFTS = 200;
    static final int MAX_REVISIONS = 5_000;
    static final int MAX_COMMENTS = 1_000;
    static final int MAX_ID_LENGTH = 255;

    /** No directory separators, because file names are used in archives and URLs. */
    private static final Pattern FILE = Pattern.compile("[\\p{L}\\p{N}_][\\p{L}\\p{N}_.() -]{0,119}\\.[a-z]+");

    private static final Pattern SERVICE = Pattern.compile("[\\p{L}_][\\p{L}\\p{N}_.-]{0,99}");

    private DraftContentLimits() {}

    static void validateFiles(ModelFiles files) {
        requireAtMost(files.texts().size(), DraftService.MAX_FILES, "workbench.too-many-files");
        long totalBytes = 0;
        for (Map.Entry<String, String> file : files.texts().entrySet()) {
            if (!FILE.matcher(file.getKey()).matches() || !ModelFiles.isSupported(file.getKey())) {
                throw new NotPermitted("workbench.file-name", Map.of("file", file.getKey()));
            }
            int bytes = file.getValue().getBytes(StandardCharsets.UTF_8).length;
            if (bytes > DraftService.MAX_FILE_BYTES) {
                throw new NotPermitted("workbench.file-too-large", Map.of("file", file.getKey()));
            }
            if (!StandardCharsets.UTF_8.newEncoder().canEncode(file.getValue())) {
                throw new NotPermitted("workbench.file-no-text", Map.of("file", file.getKey()));
            }
            totalBytes += bytes;
        }
        requireAtMost(totalBytes, DraftService.MAX_TOTAL_BYTES, "workbench.too-large");
    }

    static String requireServiceKey(String key) {
        if (!SERVICE.matcher(key).matches()) {
            throw new NotPermitted("workbench.service-key", Map.of());
        }
        return key;
    }

    /** Returns the stripped text after checking its length. */
    static String requireText(String text, int maxLength) {
        String stripped = text.strip();
        if (stripped.isEmpty() || stripped.length() > maxLength) {
            throw new NotPermitted("workbench.text-length", Map.of("most", maxLength));
        }
        return stripped;
    }

    static void requireAtMost(long count, int max, String code) {
        if (count > max) {
            throw new NotPermitted(code, Map.of("most", max));
        }
    }
}
