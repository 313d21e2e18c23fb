package org.chancery.perf.alerts;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.chancery.twin.DryRun;
import org.chancery.twin.Terms;

/**
 * Scores alerts against the ground truth. An alert is correct if it is raised during, or within ten minutes after, an
 * episode of its subject that expects that rule. An alert for a faulty device under another rule is a false positive.
 */
final class Score {

    /** Silent devices that are grouped by district. */
    static final String OUTAGE = "outage";

    private static final int GRACE = 600;

    record Raised(String rule, String subject, long at) {}

    /** @param delays the seconds from the start of each detected episode to its first alert, ascending */
    record Line(String rule, int episodes, int alerts, long right, List<Long> delays) {

        double precision() {
            return (double) right / alerts;
        }

        double recall() {
            return (double) delays.size() / episodes;
        }
    }

    private final List<Episode> episodes;
    private final List<Raised> raised = new ArrayList<>();
    private Set<List<String>> standing = Set.of();

    Score(List<Episode> episodes) {
        this.episodes = episodes;
    }

    void note(long second, List<DryRun.Alert> alerts) {
        Set<List<String>> now = new HashSet<>();
        for (DryRun.Alert alert : alerts) {
            List<String> key = List.of(alert.rule(), alert.subject());
            now.add(key);
            if (!standing.contains(key)) {
                boolean outage =
                        alert.rule().equals("silent") && alert.subject().contains(Terms.DISTRICT);
                raised.add(
                        outage
                                ? new Raised(OUTAGE, Episode.TOWN, second)
                                : new Raised(alert.rule(), alert.subject(), second));
            }
        }
        standing = now;
    }

    List<Line> lines() {
        return Stream.of(Kind.values())
                .map(kind -> kind.rule)
                .filter(rule -> !rule.isEmpty())
                .distinct()
                .map(this::line)
                .toList();
    }

    Line line(String rule) {
        List<Episode> wanting =
                episodes.stream().filter(it -> it.kind().rule.equals(rule)).toList();
        List<Raised> alerts =
                raised.stream().filter(it -> it.rule().equals(rule)).toList();
        List<Long> delays = wanting.stream()
                .flatMapToLong(episode -> delay(episode).stream())
                .sorted()
                .boxed()
                .toList();
        return new Line(
                rule,
                wanting.size(),
                alerts.size(),
                alerts.stream().filter(this::isRight).count(),
                delays);
    }

    /** Counts the episodes that expected an alert but got none, by kind. */
    Map<Kind, Long> missed() {
        return episodes.stream()
                .filter(episode ->
                        !episode.kind().rule.isEmpty() && delay(episode).isEmpty())
                .collect(groupingBy(Episode::kind, TreeMap::new, counting()));
    }

    /** Counts false positives, by rule and by the subject's episode at the time. */
    Map<String, Long> wrong() {
        return raised.stream()
                .filter(alert -> !isRight(alert))
                .collect(groupingBy(
                        alert -> alert.rule() + " for "
                                + during(alert).map(it -> it.kind().words()).orElse("nothing of its own"),
                        TreeMap::new,
                        counting()));
    }

    void print(PrintStream out) {
        out.printf(
                "%-16s %8s %6s %6s %6s %9s %6s  %s%n",
                "rule",
                "episodes",
                "found",
                "alerts",
                "right",
                "precision",
                "recall",
                "minutes to detect: median, most");
        for (Line line : lines()) {
            List<Long> delays = line.delays();
            out.printf(
                    "%-16s %8d %6d %6d %6d %9.2f %6.2f  %s%n",
                    line.rule(),
                    line.episodes(),
                    delays.size(),
                    line.alerts(),
                    line.right(),
                    line.precision(),
                    line.recall(),
                    delays.isEmpty()
                            ? "-"
                            : "%.1f, %.1f".formatted(delays.get(delays.size() / 2) / 60.0, delays.getLast() / 60.0));
        }
        missed().forEach((kind, count) -> out.printf("missed: %s, %d of %d%n", kind.words(), count, count(kind)));
        wrong().forEach((what, count) -> out.printf("wrong: %s, %d%n", what, count));
        out.printf(
                "%d episodes wanted no alert%n",
                episodes.stream().filter(it -> it.kind().rule.isEmpty()).count());
    }

    private long count(Kind kind) {
        return episodes.stream().filter(it -> it.kind() == kind).count();
    }

    private OptionalLong delay(Episode episode) {
        return raised.stream()
                .filter(alert -> alert.rule().equals(episode.kind().rule) && isDuring(alert, episode))
                .mapToLong(alert -> alert.at() - episode.from())
                .min();
    }

    private boolean isRight(Raised alert) {
        return during(alert).filter(it -> it.kind().rule.equals(alert.rule())).isPresent();
    }

    private Optional<Episode> during(Raised alert) {
        return episodes.stream().filter(episode -> isDuring(alert, episode)).findFirst();
    }

    private static boolean isDuring(Raised alert, Episode episode) {
        return alert.subject().equals(episode.subject())
                && alert.at() >= episode.from()
                && alert.at() <= episode.until() + GRACE;
    }
}
