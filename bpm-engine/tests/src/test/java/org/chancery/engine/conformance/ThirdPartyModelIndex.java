package org.chancery.engine.conformance;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Indexes the BPMN and DMN files under a directory by process and decision id. */
final class ThirdPartyModelIndex {

    private static final Pattern PROCESS = Pattern.compile("<(?:\\w+:)?process\\s[^>]*?\\bid\\s*=\\s*[\"']([^\"']+)");
    private static final Pattern DECISION = Pattern.compile("<(?:\\w+:)?decision\\s[^>]*?\\bid\\s*=\\s*[\"']([^\"']+)");

    private final Path directory;
    private final List<Path> files;
    private final Map<String, List<Path>> processes = new HashMap<>();
    private final Map<String, List<Path>> decisions = new HashMap<>();

    ThirdPartyModelIndex(Path directory) throws IOException {
        this.directory = directory;
        files = findFiles("bpmn", "bpmn20.xml");
        for (Path file : files) {
            index(file, PROCESS, processes);
        }
        for (Path file : findFiles("dmn", "dmn11.xml", "dmn10.xml")) {
            index(file, DECISION, decisions);
        }
    }

    private List<Path> findFiles(String... suffixes) throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            return all.filter(file -> Stream.of(suffixes)
                            .anyMatch(suffix -> file.toString().endsWith("." + suffix)))
                    .sorted()
                    .toList();
        }
    }

    private static void index(Path file, Pattern pattern, Map<String, List<Path>> into) throws IOException {
        Matcher found = pattern.matcher(new String(Files.readAllBytes(file), StandardCharsets.UTF_8));
        while (found.find()) {
            into.computeIfAbsent(found.group(1), id -> new ArrayList<>()).add(file);
        }
    }

    List<Path> files() {
        return files;
    }

    String name(Path file) {
        return directory.relativize(file).toString();
    }

    Optional<Path> findProcess(String id, Path caller) {
        return nearest(processes.getOrDefault(id, List.of()), caller);
    }

    Optional<Path> findDecision(String id, Path caller) {
        return nearest(decisions.getOrDefault(id, List.of()), caller);
    }

    /** Picks the file that shares the longest path prefix with the caller, since many files use the same id. */
    private static Optional<Path> nearest(List<Path> candidates, Path caller) {
        return candidates.stream()
                .filter(file -> !file.equals(caller))
                .max(Comparator.comparingInt(file -> commonPrefixLength(file.toString(), caller.toString())));
    }

    private static int commonPrefixLength(String one, String other) {
        int same = 0;
        while (same < Math.min(one.length(), other.length()) && one.charAt(same) == other.charAt(same)) {
            same++;
        }
        return same;
    }
}
