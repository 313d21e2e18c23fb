package org.chancery.engine.draft;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.regex.Pattern;
import org.chancery.engine.Drafts;
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.engine.ModelFiles;

/** Enforces limits on draft content, because every voter stores it permanently. */
final class Bounds {

    static final int MOST_OPEN = 200;
    static final int MOST_REVISIONS = 5_000;
    static final int MOST_COMMENTS = 1_000;
    static final int LONGEST_ID = 255;

    /** No directory separators, because file names are used in archives and URLs. */
    private static final Pattern FILE =
            Pattern.compile("[\\p{L}\\p{N}_][\\p{L}\\p{N}_.() -]{0,119}\\.(bpmn|dmn|form|properties|scenario)");

    private static final Pattern SERVICE = Pattern.compile("[\\p{L}_][\\p{L}\\p{N}_.-]{0,99}");

    private Bounds() {}

    static void files(ModelFiles files) {
        atMost(files.texts().size(), Drafts.MOST_FILES, "workbench.too-many-files");
        long all = 0;
        for (Map.Entry<String, String> file : files.texts().entrySet()) {
            if (!FILE.matcher(file.getKey()).matches()) {
                throw new NotPermitted("workbench.file-name", Map.of("file", file.getKey()));
            }
            int bytes = file.getValue().getBytes(StandardCharsets.UTF_8).length;
            if (bytes > Drafts.MOST_FILE_BYTES) {
                throw new NotPermitted("workbench.file-too-large", Map.of("file", file.getKey()));
            }
            if (!StandardCharsets.UTF_8.newEncoder().canEncode(file.getValue())) {
                throw new NotPermitted("workbench.file-no-text", Map.of("file", file.getKey()));
            }
            all += bytes;
        }
        atMost(all, Drafts.MOST_BYTES, "workbench.too-large");
    }

    static String service(String key) {
        if (!SERVICE.matcher(key).matches()) {
            throw new NotPermitted("workbench.service-key", Map.of());
        }
        return key;
    }

    /** Returns the stripped text after checking its length. */
    static String text(String text, int longest) {
        String stripped = text.strip();
        if (stripped.isEmpty() || stripped.length() > longest) {
            throw new NotPermitted("workbench.text-length", Map.of("most", longest));
        }
        return stripped;
    }

    static void atMost(long count, int most, String code) {
        if (count > most) {
            throw new NotPermitted(code, Map.of("most", most));
        }
    }
}
