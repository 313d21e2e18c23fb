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
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.alerting.AlertDryRun;

/**
 * Scores alerts against the ground truth. An alert is correct if it is raised during, or within ten minutes after, an
 * episode of its subject that expects that rule. An alert for a faulty device under another rule is a false positive.
 */
final class AlertScorecard {

    /** Silent devices that are grouped by district. */
    static final String OUTAGE = "outage";

    private static final int GRACE_SECONDS = 600;

    record RaisedAlert(String rule, String subject, long at) {}

    /** @param delays the seconds from the start of each detected episode to its first alert, ascending */
    record RuleScore(String rule, int episodes, int alerts, long correct, List<Long> delays) {

        double precision() {
            return (double) correct / alerts;
        }

        double recall() {
            return (double) delays.size() / episodes;
        }
    }

    private final List<LabelledEpisode> episodes;
    private final List<RaisedAlert> raised = new ArrayList<>();
    private Set<List<String>> active = Set.of();

    AlertScorecard(List<LabelledEpisode> episodes) {
        this.episodes = episodes;
    }

    void record(long second, List<AlertDryRun.Alert> alerts) {
        Set<List<String>> now = new HashSet<>();
        for (AlertDryRun.Alert alert : alerts) {
            List<String> key = List.of(alert.rule(), alert.subject());
            now.add(key);
            if (!active.contains(key)) {
                boolean outage =
                        alert.rule().equals("silent") && alert.subject().contains(CityVocabulary.DISTRICT);
                raised.add(
                        outage
                                ? new RaisedAlert(OUTAGE, LabelledEpisode.WHOLE_CITY, second)
                                : new RaisedAlert(alert.rule(), alert.subject(), second));
            }
        }
        active = now;
    }

    List<RuleScore> scores() {
        return Stream.of(EpisodeKind.values())
                .map(kind -> kind.rule)
                .filter(rule -> !rule.isEmpty())
                .distinct()
                .map(this::score)
                .toList();
    }

    RuleScore score(String rule) {
        List<LabelledEpisode> expected =
                episodes.stream().filter(it -> it.kind().rule.equals(rule)).toList();
        List<RaisedAlert> alerts =
                raised.stream().filter(it -> it.rule().equals(rule)).toList();
        List<Long> delays = expected.stream()
                .flatMapToLong(episode -> detectionDelay(episode).stream())
                .sorted()
                .boxed()
                .toList();
        return new RuleScore(
                rule,
                expected.size(),
                alerts.size(),
                alerts.stream().filter(this::isCorrect).count(),
                delays);
    }

    /** Counts the episodes that expected an alert but got none, by kind. */
    Map<EpisodeKind, Long> missed() {
        return episodes.stream()
                .filter(episode -> !episode.kind().rule.isEmpty()
                        && detectionDelay(episode).isEmpty())
                .collect(groupingBy(LabelledEpisode::kind, TreeMap::new, counting()));
    }

    /** Counts false positives, by rule and by the subject's episode at the time. */
    Map<String, Long> falsePositives() {
        return raised.stream()
                .filter(alert -> !isCorrect(alert))
                .collect(groupingBy(
                        alert -> alert.rule() + " for "
                                + findEpisode(alert)
                                        .map(it -> it.kind().label())
                                        .orElse("no episode"),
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
                "correct",
                "precision",
                "recall",
                "minutes to detect: median, max");
        for (RuleScore score : scores()) {
            List<Long> delays = score.delays();
            out.printf(
                    "%-16s %8d %6d %6d %6d %9.2f %6.2f  %s%n",
                    score.rule(),
                    score.episodes(),
                    delays.size(),
                    score.alerts(),
                    score.correct(),
                    score.precision(),
                    score.recall(),
                    delays.isEmpty()
                            ? "-"
                            : "%.1f, %.1f".formatted(delays.get(delays.size() / 2) / 60.0, delays.getLast() / 60.0));
        }
        missed().forEach((kind, count) -> out.printf("missed: %s, %d of %d%n", kind.label(), count, count(kind)));
        falsePositives().forEach((what, count) -> out.printf("false positive: %s, %d%n", what, count));
        out.printf(
                "%d episodes expected no alert%n",
                episodes.stream().filter(it -> it.kind().rule.isEmpty()).count());
    }

    private long count(EpisodeKind kind) {
        return episodes.stream().filter(it -> it.kind() == kind).count();
    }

    private OptionalLong detectionDelay(LabelledEpisode episode) {
        return raised.stream()
                .filter(alert -> alert.rule().equals(episode.kind().rule) && isDuring(alert, episode))
                .mapToLong(alert -> alert.at() - episode.from())
                .min();
    }

    private boolean isCorrect(RaisedAlert alert) {
        return findEpisode(alert)
                .filter(it -> it.kind().rule.equals(alert.rule()))
                .isPresent();
    }

    private Optional<LabelledEpisode> findEpisode(RaisedAlert alert) {
        return episodes.stream().filter(episode -> isDuring(alert, episode)).findFirst();
    }

    private static boolean isDuring(RaisedAlert alert, LabelledEpisode episode) {
        return alert.subject().equals(episode.subject())
                && alert.at() >= episode.from()
                && alert.at() <= episode.until() + GRACE_SECONDS;
    }
}
