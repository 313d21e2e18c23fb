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
import java.util.function.Function;
import java.util.stream.Stream;
import org.chancery.perf.history.Linearizability.Verdict;

/**
 * {@code ./chancery bench histories [directory]}: tests the checker on histories with known verdicts. Examples from the
 * literature are bundled. The directory may hold Jepsen register histories, as published by Knossos
 * ({@code data/cas-register}) and Porcupine ({@code test_data}).
 */
public final class HistoriesBench {

    private static final String BAD = ".*([/-]bad[/.]).*";
    private static final String GOOD = ".*([/-](good|ok)[/.]).*";

    private final PrintStream out;
    private final List<String> wrong = new ArrayList<>();
    private int known;

    HistoriesBench(PrintStream out) {
        this.out = out;
    }

    /** Runs the benchmark. Exits with status 1 if a verdict is wrong. */
    public static void run(String[] arguments) throws IOException {
        HistoriesBench bench = new HistoriesBench(System.out);
        bench.drawn();
        if (arguments.length > 0) {
            bench.published(Path.of(arguments[0]));
        }
        System.out.println(bench.known + " histories of known verdict, " + bench.wrong.size() + " judged wrongly");
        bench.wrong.forEach(System.out::println);
        if (!bench.wrong.isEmpty()) {
            System.exit(1);
        }
    }

    /** @return the titles of the histories with an unexpected verdict */
    List<String> drawn() throws IOException {
        try (InputStream in = HistoriesBench.class.getResourceAsStream("drawn.txt")) {
            String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            for (DrawnHistory drawn : DrawnHistory.read(text.lines().toList())) {
                Verdict verdict = verdict(drawn);
                tell(drawn.object() + ": " + drawn.title(), verdict, "");
                compare(drawn.object() + ": " + drawn.title(), drawn.linearizable(), verdict);
            }
        }
        return wrong;
    }

    private static Verdict verdict(DrawnHistory drawn) {
        return switch (drawn.object()) {
            case "queue" -> check(new Queue(), drawn, Function.identity());
            case "register" -> check(new Register(), drawn, Register.Call::of);
            case "case" -> check(new CaseTask(), drawn, CaseTask.Call::of);
            default -> throw new IllegalArgumentException("nobody knows what a '" + drawn.object() + "' does");
        };
    }

    private static <S, C> Verdict check(Model<S, C, String> model, DrawnHistory drawn, Function<String, C> calls) {
        return Linearizability.check(
                        model,
                        drawn.operations().stream()
                                .map(done -> new Operation<>(
                                        done.client(),
                                        calls.apply(done.call()),
                                        done.answer(),
                                        done.called(),
                                        done.answered()))
                                .toList())
                .verdict();
    }

    private void published(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(found -> found.toString().matches(".*\\.(edn|log|txt)"))
                    .sorted()
                    .toList()) {
                published(folder.relativize(file).toString(), Files.readString(file));
            }
        }
    }

    /** Checks one file. A history is linearizable if the history of each of its registers is. */
    private void published(String name, String text) {
        long begun = System.nanoTime();
        var histories = JepsenHistory.read(text);
        if (histories.isEmpty()) {
            return;
        }
        Verdict verdict = histories.values().stream()
                .map(history -> Linearizability.check(new Register(), history).verdict())
                .max(Comparator.naturalOrder())
                .orElseThrow();
        tell(
                name,
                verdict,
                String.format(
                        Locale.ROOT,
                        ", %d operations, %.0f ms",
                        histories.values().stream().mapToInt(List::size).sum(),
                        (System.nanoTime() - begun) / 1e6));
        if (("/" + name).matches(GOOD) || ("/" + name).matches(BAD)) {
            compare(name, !("/" + name).matches(BAD), verdict);
        }
    }

    private void tell(String name, Verdict verdict, String more) {
        out.println(verdict.name().toLowerCase(Locale.ROOT).replace('_', ' ') + more + ": " + name);
    }

    private void compare(String name, boolean linearizable, Verdict verdict) {
        known++;
        if (verdict != (linearizable ? Verdict.LINEARIZABLE : Verdict.NOT_LINEARIZABLE)) {
            wrong.add(name + ": " + verdict);
        }
    }
}
