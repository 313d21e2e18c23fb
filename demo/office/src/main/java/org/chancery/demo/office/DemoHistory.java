package org.chancery.demo.office;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.chancery.engine.scenario.ScenarioPlayback;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Plays the demo's runs side by side over the past three months, as a discrete-event simulation. A task waits for a
 * log-normal number of working hours, so some cases are late. Whatever is due after today stays open, except
 * for the ongoing runs. Thread-safe.
 */
final class DemoHistory {

    private static final Logger LOG = LoggerFactory.getLogger(DemoHistory.class);

    private static final double DEFAULT_WAITING_HOURS = 2;
    private static final double WAITING_SIGMA = 0.8;

    /** The runs that are meant to stay open begin within this time before the present. */
    private static final Duration RECENT = Duration.ofDays(4);

    private static final Duration BETWEEN_ACTIONS = Duration.ofMinutes(2);
    private static final Duration TIMER_POLL_INTERVAL = Duration.ofHours(1);
    private static final Duration STEP_TIMEOUT = Duration.ofSeconds(5);

    /** @param openSince when each open step of its current case began; empty before its first action */
    private record Progress(
            DemoRun run,
            ScenarioPlayback playback,
            long actionsLeft,
            Instant due,
            Optional<Map<String, Instant>> openSince) {}

    private final DemoTimeline timeline;
    private final Random random = new Random(1);
    private final Queue<Progress> agenda = new PriorityQueue<>(Comparator.comparing(Progress::due));

    /** The scenarios that have left a task open. Their further runs are recent, or the queues would be months old. */
    private final Set<String> endsOpen = new HashSet<>();

    DemoHistory(DemoTimeline timeline) {
        this.timeline = timeline;
    }

    DemoTimeline timeline() {
        return timeline;
    }

    /** Moves the clock after the history has been played, and plays the ongoing runs on the way. */
    synchronized void advanceTo(Instant end) {
        while (!agenda.isEmpty() && agenda.peek().due().isBefore(end)) {
            playNext(agenda.remove());
        }
        timeline.advanceTo(end);
    }

    /** @param mayContinue waits until the node can write, and returns false if it is stopping */
    synchronized void play(List<DemoRun> runs, DemoProgress progress, BooleanSupplier mayContinue) {
        Instant first = timeline.clock().instant();
        Instant present = Instant.now();
        Duration span = Duration.between(first, present);
        Set<String> startedRecently = new HashSet<>();
        for (int i = 0; i < runs.size(); i++) {
            DemoRun run = runs.get(i);
            Instant start = run.share() < 1 && random.nextBoolean()
                    ? recently(present)
                    : first.plus(span.minus(RECENT).multipliedBy(i).dividedBy(runs.size()));
            ScenarioPlayback playback = run.playback().get();
            if (run.ongoingDays().isPresent() && startedRecently.add(run.scenario())) {
                start = present.minus(Duration.ofDays(run.ongoingDays().get()));
            }
            boolean whole = run.ongoingDays().isPresent() || start.isBefore(present.minus(RECENT));
            long actions = Math.max(1, Math.round(playback.remaining().size() * (whole ? 1 : run.share())));
            Instant due = timeline.plusWorkingTime(start, Duration.ofMinutes(random.nextInt(1, 300)));
            agenda.add(new Progress(run, playback, actions, due, Optional.empty()));
        }
        while (!agenda.isEmpty() && agenda.peek().due().isBefore(present) && mayContinue.getAsBoolean()) {
            Progress next = agenda.remove();
            if (next.openSince().isEmpty()
                    && endsOpen.contains(next.run().scenario())
                    && next.due().isBefore(present.minus(RECENT))) {
                agenda.add(new Progress(
                        next.run(),
                        next.playback(),
                        next.actionsLeft(),
                        timeline.plusWorkingTime(recently(present), Duration.ZERO),
                        Optional.empty()));
                continue;
            }
            playNext(next);
            progress.set((int) Duration.between(first, next.due()).toHours(), (int) span.toHours() + 1);
        }
        agenda.removeIf(left -> left.run().ongoingDays().isEmpty());
        if (mayContinue.getAsBoolean()) {
            timeline.advanceTo(present);
            timeline.clock().jumpToPresent();
            progress.set(1, 1);
        }
    }

    private Instant recently(Instant present) {
        return present.minusSeconds(random.nextLong(RECENT.toSeconds()));
    }

    private void playNext(Progress progress) {
        ScenarioPlayback playback = progress.playback();
        if (progress.due().isAfter(timeline.clock().instant())) {
            timeline.advanceTo(progress.due());
        }
        if (waitsForTimer(progress)) {
            Instant later = timeline.clock().instant().plus(TIMER_POLL_INTERVAL);
            agenda.add(new Progress(progress.run(), playback, progress.actionsLeft(), later, progress.openSince()));
            return;
        }
        try {
            playback.playNext(STEP_TIMEOUT);
            if (progress.actionsLeft() > 1) {
                Instant now = timeline.clock().instant();
                Map<String, Instant> openSince = playback.openSteps().stream()
                        .collect(Collectors.toMap(
                                step -> step,
                                step -> progress.openSince().orElse(Map.of()).getOrDefault(step, now)));
                agenda.add(new Progress(
                        progress.run(),
                        playback,
                        progress.actionsLeft() - 1,
                        nextDue(progress, openSince),
                        Optional.of(openSince)));
            } else if (!playback.openSteps().isEmpty()) {
                endsOpen.add(progress.run().scenario());
            }
        } catch (RuntimeException e) { // such as a task whose deadline has passed meanwhile
            LOG.info("Example {} stopped early: {}", progress.run().scenario(), e.toString());
        }
    }

    /** A run starts at any time of day, so its timers fire earlier or later than in its scenario. */
    private static boolean waitsForTimer(Progress progress) {
        String step = progress.playback().remaining().getFirst().step();
        return progress.run().ongoingDays().isPresent()
                && !step.isEmpty()
                && !progress.playback().openSteps().contains(step)
                && progress.playback().isCaseOpen();
    }

    /** A scenario that lets time pass itself depends on it, so its tasks do not wait until it has done so. */
    private Instant nextDue(Progress progress, Map<String, Instant> openSince) {
        List<ScenarioPlayback.Action> actions = progress.playback().remaining();
        ScenarioPlayback.Action next = actions.getFirst();
        Instant earliest = timeline.clock().instant().plus(BETWEEN_ACTIONS);
        if (actions.stream().anyMatch(action -> action.pause().isPositive()) || !openSince.containsKey(next.step())) {
            return earliest.plus(next.pause());
        }
        double median = progress.run()
                .plan()
                .history()
                .waitingHours()
                .getOrDefault(next.step(), next.isByStaff() ? DEFAULT_WAITING_HOURS : 0);
        if (median == 0) {
            return earliest;
        }
        long minutes = Math.round(60 * median * Math.exp(WAITING_SIGMA * random.nextGaussian()));
        Instant done = timeline.plusWorkingTime(openSince.get(next.step()), Duration.ofMinutes(minutes));
        return done.isAfter(earliest) ? done : timeline.plusWorkingTime(earliest, Duration.ZERO);
    }
}
