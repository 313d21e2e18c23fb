package org.chancery.camunda7;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The models, forms and source code of a project. Build output, tests, hidden files and links are skipped. */
final class SourceProject {

    private static final long MAX_FILE_BYTES = 2 << 20;
    private static final long MAX_TOTAL_BYTES = 128 << 20;
    private static final Pattern SKIPPED = Pattern.compile("\\..+|target|build|node_modules|test");
    private static final Pattern CODE = Pattern.compile(".*\\.(java|kt|groovy|js|ts|py)");
    private static final Pattern MODEL = Pattern.compile(".*\\.(bpmn|bpmn20\\.xml|dmn|dmn11\\.xml|form|html)");

    private final Map<String, byte[]> files = new TreeMap<>();
    private long totalBytes;

    SourceProject(Path root, List<ConversionReportLine> notes) throws IOException {
        read(root, "", notes);
    }

    private void read(Path directory, String prefix, List<ConversionReportLine> notes) throws IOException {
        try (var entries = Files.newDirectoryStream(directory)) {
            for (Path entry : entries) {
                String name = entry.getFileName().toString();
                if (SKIPPED.matcher(name).matches() || Files.isSymbolicLink(entry)) {
                    continue;
                }
                if (Files.isDirectory(entry)) {
                    read(entry, prefix + name + "/", notes);
                } else if (Files.isRegularFile(entry)
                        && (CODE.matcher(name).matches() || MODEL.matcher(name).matches())) {
                    if (Files.size(entry) > MAX_FILE_BYTES || totalBytes > MAX_TOTAL_BYTES) {
                        notes.add(new ConversionReportLine(prefix + name, "", "manual.unreadable", List.of()));
                    } else {
                        totalBytes += Files.size(entry);
                        files.put(prefix + name, Files.readAllBytes(entry));
                    }
                }
            }
        }
    }

    /** Returns the relative paths that have one of these endings, sorted. */
    List<String> paths(String... endings) {
        return files.keySet().stream()
                .filter(path -> Stream.of(endings).anyMatch(("/" + path)::endsWith))
                .toList();
    }

    byte[] content(String path) {
        return files.get(path);
    }

    String text(String path) {
        return new String(content(path), StandardCharsets.UTF_8);
    }

    /** @param reference such as {@code embedded:app:forms/start.html} or {@code classpath://check.groovy} */
    Optional<String> findResource(String reference) {
        return paths("/" + reference.replaceFirst("^.*:/*", "")).stream().findFirst();
    }

    /** Returns the source files that declare a class or bean of this name, or subscribe to it as a topic. */
    String findCode(String name) {
        Pattern declaration = Pattern.compile(
                "class (?i:%1$s)\\b|(subscribe|Subscription|Named|Component|Service)\\((\\w+ = )?[\"']%1$s[\"']"
                        .formatted(Pattern.quote(name)));
        return files.keySet().stream()
                .filter(CODE.asMatchPredicate())
                .map(this::text)
                .filter(declaration.asPredicate())
                .collect(Collectors.joining("\n"));
    }
}
