package org.chancery.docs;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Generates the error code reference from every module's {@code messages_en.properties}. Every key before a line
 * {@code # Screens} is an error code. In the demo's bundles and those below a {@code console} package, only keys under
 * {@code api.} are.
 */
final class ErrorCodePageGenerator {

    private static final String INTRODUCTION = """
            # Error codes

            `/engine-rest` returns the code in `reason`, and `/api` in `code`, beside a message that says what to do \
            next. See also the [HTTP statuses](rest-api.md#errors).

            ## General, case and task errors

            | Code | Message begins |
            |---|---|
            """;

    private static final String API_PREFIX = "api.";

    /** The areas that most API clients meet. The several hundred other codes are listed without their messages. */
    private static final Set<String> DESCRIBED_AREAS = Set.of("", "case", "task");

    /** Descriptions of model differences, which share the engine's bundle. */
    private static final String MODEL_CHANGE_AREA = "change";

    private ErrorCodePageGenerator() {}

    static String generate() throws IOException {
        Map<String, String> rows = new TreeMap<>();
        Set<String> lists = new TreeSet<>();
        for (Path file : MainSources.files("resources", "messages_en.properties")) {
            Map<String, List<String>> codesByArea = new TreeMap<>();
            messages(file).forEach((code, message) -> {
                String area = code.substring(0, Math.max(0, code.indexOf('.')));
                if (DESCRIBED_AREAS.contains(area)) {
                    rows.putIfAbsent(area + " " + code, "| `" + code + "` | " + firstSentence(message) + " |\n");
                } else if (!area.equals(MODEL_CHANGE_AREA)) {
                    codesByArea.computeIfAbsent(area, key -> new ArrayList<>()).add(code);
                }
            });
            codesByArea.forEach((area, codes) -> lists.add("- [" + area + "](../../" + MainSources.relativePath(file)
                    + "): " + codes.stream().collect(joining("`, `", "`", "`\n"))));
        }
        return INTRODUCTION + String.join("", rows.values())
                + "\n## Other errors and model findings\n\nEach area links to its messages.\n\n"
                + String.join("", lists);
    }

    private static Map<String, String> messages(Path file) throws IOException {
        Properties bundle = new Properties();
        bundle.load(new StringReader(Files.readString(file).split("(?m)^# Screens$", 2)[0]));
        String prefix = MainSources.relativePath(file).matches("demo/.*|.*/console/.*") ? API_PREFIX : "";
        Map<String, String> messages = new TreeMap<>();
        bundle.stringPropertyNames().stream()
                .filter(key -> key.startsWith(prefix))
                .forEach(key -> messages.put(key.substring(prefix.length()), bundle.getProperty(key)));
        return messages;
    }

    private static String firstSentence(String message) {
        return message.split("(?<=\\.) (?=[A-Z])", 2)[0].replace("|", "\\|");
    }
}
