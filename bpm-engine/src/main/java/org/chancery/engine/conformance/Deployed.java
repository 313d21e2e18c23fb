package org.chancery.engine.conformance;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Tracks where each process and decision first appears in the log: its deployment, or a case that uses it without one.
 * Entries after a step do not affect that step, so a later replay gives the same result.
 */
final class Deployed {

    /** A transaction that began before a deployment may be recorded after it. */
    private static final Duration SETTLED = Duration.ofMinutes(1);

    private record Place(long leaf, int number, Instant at) {
        boolean isBefore(Step step) {
            return leaf < step.leaf() || leaf == step.leaf() && number < step.number();
        }

        boolean isSettled(Step step, DatedAhead ahead) {
            return isBefore(step)
                    && Duration.between(ahead.of(leaf, at, step), step.begun()).compareTo(SETTLED) > 0;
        }
    }

    /** Versions by key. */
    private static final class Versions {
        private final Map<String, Map<ModelRef, Place>> byKey = new LinkedHashMap<>();

        void told(ModelRef model, Place place) {
            byKey.computeIfAbsent(model.key(), key -> new LinkedHashMap<>()).putIfAbsent(model, place);
        }

        Optional<Place> of(ModelRef model) {
            return Optional.ofNullable(byKey.getOrDefault(model.key(), Map.of()).get(model));
        }

        boolean isKnown(ModelRef model, Step step) {
            return of(model).filter(place -> place.isBefore(step)).isPresent();
        }

        boolean isNewest(ModelRef model, Step step, DatedAhead ahead) {
            return byKey.getOrDefault(model.key(), Map.of()).entrySet().stream()
                    .noneMatch(other -> other.getKey().version() > model.version()
                            && other.getValue().isSettled(step, ahead));
        }

        void write(PackedOut out) {
            out.number(byKey.values().stream().mapToInt(Map::size).sum());
            byKey.values()
                    .forEach(versions -> versions.forEach((model, place) -> out.model(model)
                            .number(place.leaf())
                            .number(place.number())
                            .instant(place.at())));
        }

        void read(PackedIn in) {
            for (int left = in.count(); left > 0; left--) {
                ModelRef model = in.model();
                told(model, new Place(in.number(), (int) in.number(), in.instant()));
            }
        }
    }

    private final Versions processes = new Versions();
    private final Versions decisions = new Versions();
    /** Models that cases used without a deployment. Each is reported once. */
    private final Versions assumed = new Versions();

    private final DatedAhead ahead = new DatedAhead();

    private static Place place(Step step) {
        return new Place(step.leaf(), step.number(), step.at());
    }

    /** Observes an entry and the log's median time after it. */
    void passes(long leaf, Instant median) {
        ahead.passes(leaf, median);
    }

    /** Registers a deployment step. */
    void told(Step step) {
        ahead.deployed(step.leaf(), step.recorded()); // use the record's time, since each step may claim a different one
        step.model().filter(model -> !model.key().isEmpty()).ifPresent(model -> processes.told(model, place(step)));
        String decision = step.text("decision");
        step.model()
                .filter(model -> !decision.isEmpty())
                .map(model -> new ModelRef(decision, model.version(), model.hash()))
                .ifPresent(model -> decisions.told(model, place(step)));
    }

    /** Treats an undeployed model as known from this step on. */
    void assume(ModelRef model, Step step) {
        assumed.told(model, place(step));
    }

    boolean isKnown(ModelRef model, Step step) {
        return processes.isKnown(model, step) || assumed.isKnown(model, step);
    }

    boolean isDecision(ModelRef decision, Step step) {
        return decisions.isKnown(decision, step);
    }

    /** Returns whether a newer version of the process was already deployed when a case started under it. */
    boolean isSuperseded(ModelRef model, Step step) {
        return processes.isKnown(model, step) && !processes.isNewest(model, step, ahead);
    }

    /** Returns whether the caller's binding resolves to this decision; empty if that cannot be determined. */
    Optional<Boolean> asks(Node.Binding binding, ModelRef caller, ModelRef decision, Step step) {
        return fits(decisions, binding, caller, decision, step);
    }

    /** Returns whether a call activity's binding resolves to this model; empty if that cannot be determined. */
    Optional<Boolean> calls(Node.Binding binding, ModelRef caller, ModelRef called, Step step) {
        return processes.isKnown(called, step)
                ? fits(processes, binding, caller, called, step)
                : Optional.of(true); // an undeployed model is reported where it starts
    }

    /** Checks a binding. The default is the latest version; tags and computed versions cannot be checked. */
    private Optional<Boolean> fits(Versions all, Node.Binding binding, ModelRef caller, ModelRef told, Step step) {
        return switch (binding.kind()) {
            case "deployment" -> {
                Optional<Long> with = processes.of(caller).map(Place::leaf);
                yield Optional.of(with.isEmpty() || with.equals(all.of(told).map(Place::leaf)));
            }
            case "version" ->
                binding.version().matches("\\d{1,9}")
                        ? Optional.of(Long.parseLong(binding.version()) == told.version())
                        : Optional.empty();
            case "", "latest" -> Optional.of(all.isNewest(told, step, ahead));
            default -> Optional.empty();
        };
    }

    void write(PackedOut out) {
        processes.write(out);
        decisions.write(out);
        assumed.write(out);
        ahead.write(out);
    }

    void read(PackedIn in) {
        processes.read(in);
        decisions.read(in);
        assumed.read(in);
        ahead.read(in);
    }
}
