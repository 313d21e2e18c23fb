package org.chancery.perf.history;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.chancery.perf.history.LinearizabilityChecker.Verdict;

/**
 * {@code ./chancery bench histories [directory]}: tests the checker on histories with known verdicts. Examples from the
 * literature are bundled. The directory may hold Jepsen register histories, as published by Knossos
 * ({@code data/cas-register}) and Porcupine ({@code test_data}).
 */
public final class LinearizabilityBench {

    private static final String BAD = ".*([/-]bad[/.]).*";
    private static final String GOOD = ".*([/-](good|ok)[/.]).*";

    private final PrintStream out;
    private final List<String> mismatches = new ArrayList<>();
    private int known;

    LinearizabilityBench(PrintStream out) {
        this.out = out;
    }

    /** @return the histories with a wrong verdict */
    public static List<String> run(Optional<Path> directory) throws IOException {
        LinearizabilityBench bench = new LinearizabilityBench(System.out);
        bench.checkDiagrams();
        if (directory.isPresent()) {
            bench.checkPublished(directory.get());
        }
        System.out.println(
                bench.known + " histories of known verdict, " + bench.mismatches.size() + " with a wrong verdict");
        bench.mismatches.forEach(System.out::println);
        return bench.mismatches;
    }

    /** @return the titles of the histories with an unexpected verdict */
    List<String> checkDiagrams() throws IOException {
        try (InputStream in = LinearizabilityBench.class.getResourceAsStream("diagrams.txt")) {
            String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            for (HistoryDiagram diagram : HistoryDiagram.parse(text.lines().toList())) {
                Verdict verdict = verdict(diagram);
                print(diagram.object() + ": " + diagram.title(), verdict, "");
                compare(diagram.object() + ": " + diagram.title(), diagram.linearizable(), verdict);
            }
        }
        return mismatches;
    }

    private static Verdict verdict(HistoryDiagram diagram) {
        return switch (diagram.object()) {
            case "queue" -> check(new QueueModel(), diagram, Function.identity());
            case "register" -> check(new RegisterModel(), diagram, RegisterModel.Call::parse);
            case "case" -> check(new CaseTaskModel(), diagram, CaseTaskModel.Call::parse);
            default -> throw new IllegalArgumentException("unknown object type: " + diagram.object());
        };
    }

    private static <S, C> Verdict check(
            SequentialModel<S, C, String> model, HistoryDiagram diagram, Function<String, C> callParser) {
        return LinearizabilityChecker.check(
                        model,
                        diagram.operations().stream()
                                .map(operation -> new HistoryOperation<>(
                                        operation.client(),
                                        callParser.apply(operation.call()),
                                        operation.response(),
                                        operation.invokedAt(),
                                        operation.completedAt()))
                                .toList())
                .verdict();
    }

    private void checkPublished(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(found -> found.toString().matches(".*\\.(edn|log|txt)"))
                    .sorted()
                    .toList()) {
                checkPublished(directory.relativize(file).toString(), Files.readString(file));
            }
        }
    }

    /** Checks one file. A history is linearizable if the history of each of its registers is. */
    private void checkPublished(String name, String text) {
        long start = System.nanoTime();
        var histories = JepsenHistoryParser.parse(text);
        if (histories.isEmpty()) {
            return;
        }
        Verdict verdict = histories.values().stream()
                .map(history -> LinearizabilityChecker.check(new RegisterModel(), history)
                        .verdict())
                .max(Comparator.naturalOrder())
                .orElseThrow();
        print(
                name,
                verdict,
                String.format(
                        Locale.ROOT,
                        ", %d operations, %.0f ms",
                        histories.values().stream().mapToInt(List::size).sum(),
                        (System.nanoTime() - start) / 1e6));
        if (("/" + name).matches(GOOD) || ("/" + name).matches(BAD)) {
            compare(name, !("/" + name).matches(BAD), verdict);
        }
    }

    private void print(String name, Verdict verdict, String details) {
        out.println(verdict.name().toLowerCase(Locale.ROOT).replace('_', ' ') + details + ": " + name);
    }

    private void compare(String name, boolean linearizable, Verdict verdict) {
        known++;
        if (verdict != (linearizable ? Verdict.LINEARIZABLE : Verdict.NOT_LINEARIZABLE)) {
            mismatches.add(name + ": " + verdict);
        }
    }
}
