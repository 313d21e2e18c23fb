package org.chancery.engine.backtest;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.Backtests.Case;
import org.chancery.engine.Backtests.Doubt;
import org.chancery.engine.Backtests.Reason;
import org.chancery.engine.Backtests.Verdict;
import org.chancery.engine.Edition;
import org.chancery.engine.EngineException;
import org.chancery.engine.backtest.Tally.Tried;

/** Simulates each case under its own version, the active version and the draft. Not thread-safe. */
final class Examiner {

    private static final int MOST_VERSIONS = 16;

    private final String service;
    private final Plan inForce;
    private final Plan draft;
    private final Trial.Setting setting;
    private final Map<String, Optional<Plan>> versions = new HashMap<>();

    Examiner(String service, Plan inForce, Plan draft, Trial.Setting setting) {
        this.service = service;
        this.inForce = inForce;
        this.draft = draft;
        this.setting = setting;
    }

    /** @param first whether this is the first pass, in which the case is added to the step statistics */
    Tried examine(Filed filed, boolean first) {
        Past past = new Past(service, filed.read());
        if (past.byHand) {
            return undecided(filed, past, new Doubt(Reason.BY_HAND, "", ""));
        }
        Optional<Doubt> doubt = Optional.empty();
        for (int version : past.versions) {
            Optional<Plan> readable = version(filed, version);
            if (readable.isEmpty()) {
                continue;
            }
            Plan own = readable.get();
            Course again = Trial.of(setting, past, own, own);
            if (again.reproduces(past)) {
                if (first) {
                    setting.habits().learn(past, own);
                }
                Course before = own.hash.equals(inForce.hash) ? again : Trial.of(setting, past, own, inForce);
                return compare(filed, past, own, before);
            }
            doubt = again.doubt.filter(why -> why.reason() == Reason.NOT_INTERPRETED);
        }
        Reason otherwise = past.migrated ? Reason.MIGRATED : Reason.NOT_REPRODUCED;
        return undecided(filed, past, doubt.orElse(new Doubt(otherwise, "", "")));
    }

    private Tried compare(Filed filed, Past past, Plan own, Course before) {
        if (before.doubt.isPresent()) {
            Case one = undecided(filed, past, before.doubt.get()).of();
            return new Tried(one, Optional.empty(), Set.of(), before.readWithheld, before.askedHabits);
        }
        Course after = Trial.of(setting, past, own, draft);
        Comparison both =
                new Comparison(before, after, own.model().publicFacts(), past.whole.begin.at(), setting.now());
        Optional<Doubt> doubt = after.doubt;
        if (doubt.isEmpty() && both.differences().isEmpty()) {
            doubt = after.handedOtherwise(before)
                    .map(element -> new Doubt(Reason.UNKNOWN_WORK, element, ""))
                    .or(() -> past.hasEnded() ? Optional.empty() : Optional.of(new Doubt(Reason.OPEN, "", "")));
        }
        Verdict verdict = doubt.isPresent() ? Verdict.UNDECIDED : past.hasEnded() ? both.verdict() : Verdict.CHANGED;
        return new Tried(
                new Case(filed.number(), filed.at(), !past.hasEnded(), verdict, both.differences(), doubt),
                both.longer(),
                after.assumed,
                before.readWithheld || after.readWithheld,
                before.askedHabits || after.askedHabits);
    }

    private static Tried undecided(Filed filed, Past past, Doubt doubt) {
        Case one = new Case(
                filed.number(), filed.at(), !past.hasEnded(), Verdict.UNDECIDED, List.of(), Optional.of(doubt));
        return new Tried(one, Optional.empty(), Set.of(), false, false);
    }

    /** Loads a deployed version; empty if the current parser cannot read its files. */
    private Optional<Plan> version(Filed filed, int version) {
        if (versions.size() > MOST_VERSIONS) {
            versions.clear();
        }
        return versions.computeIfAbsent(filed.shard().name() + ":" + version, key -> {
            try {
                return Optional.of(
                        new Plan(service, filed.shard().models().files(new Edition.Deployed(service, version))));
            } catch (EngineException.NotPermitted unreadable) {
                return Optional.empty();
            }
        });
    }
}
