package org.chancery.engine.insight;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.chancery.engine.CaseHistory;
import org.chancery.engine.CaseHistory.Act;
import org.chancery.engine.CaseHistory.Event;
import org.chancery.engine.CaseHistory.Ruling;
import org.chancery.engine.CaseHistory.Step;
import org.chancery.engine.Cases.Status;

/** Builds a case's history from its transitions, added in ledger order (docs/ARCHITECTURE.md, "Record"). */
final class Reading {

    /** The engine's id suffix for the scope around a multi-instance activity. */
    private static final String BODY = "#multiInstanceBody";

    private record Happened(long entry, Instant at, Act act, Stay stay) {}

    private final String service;
    private final Function<String, Plan> plans;
    private final Causes causes = new Causes();
    private final List<Stay> stays = new ArrayList<>();
    private final List<Happened> happened = new ArrayList<>();
    private final Map<String, Stay> open = new HashMap<>();
    private final Map<String, Stay> latest = new HashMap<>();
    private final Map<List<String>, Integer> rounds = new HashMap<>();
    private final Set<String> bodies = new HashSet<>();
    private final Set<String> flows = new HashSet<>();
    private Status outcome = Status.OPEN;
    private Instant begun;
    private Instant now = Instant.MIN;
    private boolean over;

    /** @param plans looks up a model by its hash */
    Reading(String service, Function<String, Plan> plans) {
        this.service = service;
        this.plans = plans;
    }

    void add(Told told) {
        if (told.text("type").equals("status")) {
            outcome = Status.valueOf(told.own().path("facts").path("status").asText());
        } else if (!over && told.shared("process").equals(service)) {
            // the next leader's clock may be behind the last one's
            now = told.at().isAfter(now) ? told.at() : now;
            begun = begun == null ? now : begun;
            follow(told, plans.apply(told.shared("model")));
        }
    }

    private void follow(Told told, Plan plan) {
        String element = told.text("element");
        Optional<Stay> stay = Optional.ofNullable(open.get(told.text("instance")));
        switch (told.text("type")) {
            case "started" -> begin(told, plan).ifPresent(one -> opened(told, one));
            case "passed" ->
                begin(told, plan).ifPresent(one -> {
                    one.end(now, true);
                    note(told, Act.COMPLETED, one);
                });
            case "completed", "cancelled" -> {
                stay.ifPresent(one -> end(told, one));
                over = element.equals(service) && told.text("instance").isEmpty();
            }
            case "claimed", "assigned" -> stay.ifPresent(one -> hold(told, one, Act.CLAIMED));
            case "released" -> stay.ifPresent(one -> hold(told, one, Act.RELEASED));
            case "moved" -> stay.ifPresent(one -> one.step = plan.steps().getOrDefault(element, one.step));
            case "taken" -> take(element, plan);
            case "decision" -> Optional.ofNullable(latest.get(element)).ifPresent(one -> one.rulings.add(ruling(told)));
            default -> {}
        }
        Told.texts(told.own().path("flows")).forEach(flow -> take(flow, plan));
    }

    private Optional<Stay> begin(Told told, Plan plan) {
        String element = told.text("element");
        Stay cause = causes.ofBeginning(told.entry(), element.replace(BODY, ""));
        if (element.endsWith(BODY)) {
            bodies.add(told.text("instance"));
        }
        return Optional.ofNullable(plan.steps().get(element)).map(step -> {
            String scope = told.text("scope");
            int round = bodies.contains(scope) ? 1 : rounds.merge(List.of(scope, element), 1, Integer::sum);
            Stay stay = new Stay(step, round, told.entry(), now, cause);
            stays.add(stay);
            latest.put(element, stay);
            return stay;
        });
    }

    private void opened(Told told, Stay stay) {
        open.put(told.text("instance"), stay);
        note(told, Act.BEGUN, stay);
    }

    private void hold(Told told, Stay stay, Act act) {
        stay.hold(now, act == Act.CLAIMED);
        note(told, act, stay);
    }

    private void end(Told told, Stay stay) {
        boolean completed = told.text("type").equals("completed");
        open.remove(told.text("instance"));
        stay.end(now, completed);
        causes.ended(told.entry(), stay);
        note(told, completed ? Act.COMPLETED : Act.CANCELLED, stay);
    }

    private void take(String flow, Plan plan) {
        flows.add(flow);
        causes.arrives(plan.targets().getOrDefault(flow, ""));
    }

    private void note(Told told, Act act, Stay stay) {
        happened.add(new Happened(told.entry(), now, act, stay));
    }

    private static Ruling ruling(Told told) {
        JsonNode decision = told.own().path("decision");
        return new Ruling(
                decision.path("key").asText(), decision.path("model").asText(), Told.texts(decision.path("rules")));
    }

    /**
     * Builds the history; empty if the records contain no transition of the process.
     *
     * @param seen the steps that the user may see. Flows would reveal hidden steps, so they are included only if all
     *     are visible.
     */
    Optional<CaseHistory> history(String pseudonym, String shard, Predicate<Step> seen) {
        if (begun == null) {
            return Optional.empty();
        }
        causes.markCriticalPath();
        List<Stay> shown = stays.stream().filter(stay -> seen.test(stay.step)).toList();
        Map<Stay, Integer> numbers = new HashMap<>();
        shown.forEach(stay -> numbers.put(stay, numbers.size()));
        return Optional.of(new CaseHistory(
                pseudonym,
                shard,
                outcome,
                begun,
                now,
                shown.stream().map(Stay::visit).toList(),
                happened.stream()
                        .filter(one -> numbers.containsKey(one.stay()))
                        .map(one -> new Event(one.entry(), one.at(), one.act(), numbers.get(one.stay())))
                        .toList(),
                shown.size() == stays.size() ? Set.copyOf(flows) : Set.of()));
    }
}
