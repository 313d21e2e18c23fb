package org.chancery.cli;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.chancery.console.workbench.ImportedFileSet;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.workbench.DraftService;
import org.chancery.terminal.CliTerminal;

/**
 * A service pack on disk. Subdirectories only group files, so each file name must be unique.
 *
 * @param service the key of the main process
 * @param paths the location of each file, by name
 */
record PackDirectory(Path root, String service, ModelFiles files, Map<String, Path> paths) {

    private static final int MAX_ENTRIES = 2_000;

    /** Ignores hidden files, and warns of links and other files that a pack cannot contain. */
    static PackDirectory read(Path root, CliTerminal terminal) throws IOException {
        if (!Files.isDirectory(root)) {
            throw terminal.failure("service.no-pack", root);
        }
        ImportedFileSet imported = ImportedFileSet.EMPTY;
        Map<String, Path> paths = new HashMap<>();
        for (Path path : listFiles(root, terminal)) {
            String name = path.getFileName().toString();
            if (path.startsWith(root.resolve("demo"))) {
                continue; // for demonstration nodes only, and never part of a release
            }
            if (!ModelFiles.isSupported(name) || !Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS)) {
                terminal.print("service.warning", path, terminal.message("workbench.import.skipped"));
            } else if (paths.putIfAbsent(name, path) != null) {
                throw terminal.failure("service.same-name", paths.get(name), path);
            } else {
                try (InputStream in = Files.newInputStream(path)) {
                    imported = imported.with(name, in.readNBytes(DraftService.MAX_TOTAL_BYTES + 1));
                } catch (ImportedFileSet.ImportException invalid) {
                    throw terminal.failure("workbench.import." + invalid.getMessage(), path);
                }
            }
        }
        ModelFiles files = ModelFiles.of(imported.texts());
        if (files.filterBySuffix(".bpmn").isEmpty()) {
            throw terminal.failure("service.no-pack", root);
        }
        return new PackDirectory(root, imported.serviceKey().orElse(""), files, paths);
    }

    private static List<Path> listFiles(Path root, CliTerminal terminal) throws IOException {
        List<Path> entries = new ArrayList<>(List.of(root));
        List<Path> files = new ArrayList<>();
        for (int i = 0; i < entries.size(); i++) {
            if (i == MAX_ENTRIES) {
                throw terminal.failure("workbench.import.too-large");
            }
            if (i == 0 || Files.isDirectory(entries.get(i), LinkOption.NOFOLLOW_LINKS)) {
                try (Stream<Path> children = Files.list(entries.get(i))) {
                    children.filter(path -> !isHidden(path))
                            .limit(MAX_ENTRIES)
                            .sorted()
                            .forEach(entries::add);
                }
            } else {
                files.add(entries.get(i));
            }
        }
        return files;
    }

    private static boolean isHidden(Path path) {
        return path.getFileName().toString().startsWith(".");
    }

    /** Writes a pack into a directory that is missing or has only hidden files, such as a new Git repository. */
    static void write(Path root, ModelFiles files, CliTerminal terminal) throws IOException {
        try (Stream<Path> existing = Files.list(Files.createDirectories(root))) {
            if (!existing.allMatch(PackDirectory::isHidden)) {
                throw terminal.failure("service.not-empty", root);
            }
        }
        for (Map.Entry<String, String> file : files.texts().entrySet()) {
            Path directory = file.getKey().endsWith(ModelFiles.SCENARIO) ? root.resolve("scenarios") : root;
            Files.writeString(Files.createDirectories(directory).resolve(file.getKey()), file.getValue());
        }
    }

    /** Returns {@code PATH:LINE}, or only the path for line 0. A file of another service has only its name. */
    String locate(String file, int line) {
        return (file.isEmpty() ? root.toString() : Objects.toString(paths.get(file), file))
                + (line > 0 ? ":" + line : "");
    }

    /** Returns the line that declares an XML element or a form field, or else first quotes its name; 0 if none does. */
    int findLine(String file, String element) {
        String text = element.isEmpty() ? "" : files.texts().getOrDefault(file, "");
        String quoted = "[\"']" + Pattern.quote(element) + "[\"']";
        return Stream.of("(?<![\\w:])(id\\s*=|key\"\\s*:)\\s*" + quoted, quoted)
                .flatMap(pattern -> Pattern.compile(pattern).matcher(text).results())
                .findFirst()
                .map(found -> (int) text.substring(0, found.end()).lines().count())
                .orElse(0);
    }
}
