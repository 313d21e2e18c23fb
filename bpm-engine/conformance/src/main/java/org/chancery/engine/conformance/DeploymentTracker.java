package org.chancery.engine.conformance;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.chancery.engine.spi.conformance.ModuleChecker;

/**
 * Tracks where each process and decision first appears in the log: its deployment, or a case that uses it without one.
 * Also tracks the migrations that releases have approved. Entries after a step do not affect that step, so a later replay gives the same result.
 */
final class DeploymentTracker {

    /** A transaction that began before a deployment may be recorded after it. */
    private static final Duration GRACE_PERIOD = Duration.ofMinutes(1);

    private record Position(long leaf, int number, Instant at) {
        boolean isBefore(RecordStep step) {
            return leaf < step.leaf() || leaf == step.leaf() && number < step.number();
        }

        boolean isSettled(RecordStep step, PostdatedDeploymentTracker postdated) {
            return isBefore(step)
                    && Duration.between(postdated.effectiveTime(leaf, at, step), step.timerStart())
                                    .compareTo(GRACE_PERIOD)
                            > 0;
        }
    }

    /** Versions by key. */
    private static final class Versions {
        private final Map<String, Map<ModelRef, Position>> byKey = new LinkedHashMap<>();

        void register(ModelRef model, Position position) {
            byKey.computeIfAbsent(model.key(), key -> new LinkedHashMap<>()).putIfAbsent(model, position);
        }

        Optional<Position> find(ModelRef model) {
            return Optional.ofNullable(byKey.getOrDefault(model.key(), Map.of()).get(model));
        }

        boolean isKnown(ModelRef model, RecordStep step) {
            return find(model).filter(position -> position.isBefore(step)).isPresent();
        }

        boolean isLatest(ModelRef model, RecordStep step, PostdatedDeploymentTracker postdated) {
            return byKey.getOrDefault(model.key(), Map.of()).entrySet().stream()
                    .noneMatch(other -> other.getKey().version() > model.version()
                            && other.getValue().isSettled(step, postdated));
        }

        void write(CheckerStateWriter out) {
            out.writeLong(byKey.values().stream().mapToInt(Map::size).sum());
            byKey.values()
                    .forEach(versions -> versions.forEach((model, position) -> out.writeModel(model)
                            .writeLong(position.leaf())
                            .writeLong(position.number())
                            .writeInstant(position.at())));
        }

        void read(CheckerStateReader in) {
            for (int remaining = in.readInt(); remaining > 0; remaining--) {
                ModelRef model = in.readModel();
                register(model, new Position(in.readLong(), (int) in.readLong(), in.readInstant()));
            }
        }
    }

    private final Versions processes = new Versions();
    private final Versions decisions = new Versions();
    /** Models that cases used without a deployment. Each is reported once. */
    private final Versions assumed = new Versions();

    private final PostdatedDeploymentTracker postdated = new PostdatedDeploymentTracker();

    /** @param renamed the new id of each element that does not keep its own */
    private record ApprovedMapping(long leaf, Map<String, String> renamed) {}

    /** By process key, old version and new version. The first approval counts. */
    private final Map<String, ApprovedMapping> mappings = new LinkedHashMap<>();

    private static Position positionOf(RecordStep step) {
        return new Position(step.leaf(), step.number(), step.at());
    }

    /** Observes an entry and the log's median time after it. */
    void observeTime(long leaf, Instant median) {
        postdated.observeTime(leaf, median);
    }

    /** Registers a deployment step. */
    void recordDeployment(RecordStep step) {
        postdated.recordDeployment(
                step.leaf(), step.recorded()); // use the record's time, since each step may claim a different one
        step.model()
                .filter(model -> !model.key().isEmpty())
                .ifPresent(model -> processes.register(model, positionOf(step)));
        String decision = step.text("decision");
        step.model()
                .filter(model -> !decision.isEmpty())
                .map(model -> new ModelRef(decision, model.version(), model.hash()))
                .ifPresent(model -> decisions.register(model, positionOf(step)));
    }

    /** An approval counts only if it is public, so that anyone can compare it with its release. */
    static boolean isMigrationApproval(RecordStep step) {
        return step.type().equals("migration-approved")
                && step.caseName().isEmpty()
                && step.members().containsKey(ModuleChecker.Event.PUBLIC);
    }

    void recordMigrationApproval(RecordStep step) {
        Map<String, String> renamed = new TreeMap<>();
        step.object("renamed").forEach((from, to) -> renamed.put(from, String.valueOf(to)));
        mappings.putIfAbsent(
                mappingKey(
                        step.text("service"),
                        step.members().get("from"),
                        step.members().get("to")),
                new ApprovedMapping(step.leaf(), renamed));
    }

    /** Returns the renamed elements of the migration between two versions, if an earlier entry has approved one. */
    Optional<Map<String, String>> findApprovedMapping(ModelRef from, ModelRef to, RecordStep step) {
        return Optional.ofNullable(mappings.get(mappingKey(from.key(), from.version(), to.version())))
                .filter(mapping -> mapping.leaf() < step.leaf())
                .map(ApprovedMapping::renamed);
    }

    private static String mappingKey(String process, Object from, Object to) {
        return process + " " + from + " " + to;
    }

    /** Treats an undeployed model as known from this step on. */
    void assumeDeployed(ModelRef model, RecordStep step) {
        assumed.register(model, positionOf(step));
    }

    boolean isKnown(ModelRef model, RecordStep step) {
        return processes.isKnown(model, step) || assumed.isKnown(model, step);
    }

    /** Returns the earliest time at which a process's start timer can have been set, before its record was made. */
    Optional<Instant> deployedAt(ModelRef model, RecordStep step) {
        return processes
                .find(model)
                .filter(position -> position.isBefore(step))
                .map(position -> position.at().minus(GRACE_PERIOD));
    }

    boolean isKnownDecision(ModelRef decision, RecordStep step) {
        return decisions.isKnown(decision, step);
    }

    /** Returns whether a newer version of the process was already deployed when a case started under it. */
    boolean isSuperseded(ModelRef model, RecordStep step) {
        return processes.isKnown(model, step) && !processes.isLatest(model, step, postdated);
    }

    /** Returns whether the caller's binding resolves to this decision; empty if that cannot be determined. */
    Optional<Boolean> matchesDecisionBinding(
            ProcessNode.Binding binding, ModelRef caller, ModelRef decision, RecordStep step) {
        return matchesBinding(decisions, binding, caller, decision, step);
    }

    /** Returns whether a call activity's binding resolves to this model; empty if that cannot be determined. */
    Optional<Boolean> matchesCallBinding(
            ProcessNode.Binding binding, ModelRef caller, ModelRef called, RecordStep step) {
        return processes.isKnown(called, step)
                ? matchesBinding(processes, binding, caller, called, step)
                : Optional.of(true); // an undeployed model is reported where it starts
    }

    /** Checks a binding. The default is the latest version; tags and computed versions cannot be checked. */
    private Optional<Boolean> matchesBinding(
            Versions all, ProcessNode.Binding binding, ModelRef caller, ModelRef actual, RecordStep step) {
        return switch (binding.kind()) {
            case "deployment" -> {
                Optional<Long> callerLeaf = processes.find(caller).map(Position::leaf);
                yield Optional.of(callerLeaf.isEmpty()
                        || callerLeaf.equals(all.find(actual).map(Position::leaf)));
            }
            case "version" ->
                binding.version().matches("\\d{1,9}")
                        ? Optional.of(Long.parseLong(binding.version()) == actual.version())
                        : Optional.empty();
            case "", "latest" -> Optional.of(all.isLatest(actual, step, postdated));
            default -> Optional.empty();
        };
    }

    void write(CheckerStateWriter out) {
        processes.write(out);
        decisions.write(out);
        assumed.write(out);
        postdated.write(out);
        out.writeLong(mappings.size());
        mappings.forEach((key, mapping) -> {
            out.writeString(key)
                    .writeLong(mapping.leaf())
                    .writeLong(mapping.renamed().size());
            mapping.renamed().forEach((from, to) -> out.writeString(from).writeString(to));
        });
    }

    void read(CheckerStateReader in) {
        processes.read(in);
        decisions.read(in);
        assumed.read(in);
        postdated.read(in);
        for (int remaining = in.readInt(); remaining > 0; remaining--) {
            Map<String, String> renamed = new TreeMap<>();
            mappings.put(in.readString(), new ApprovedMapping(in.readLong(), renamed));
            for (int pairs = in.readInt(); pairs > 0; pairs--) {
                renamed.put(in.readString(), in.readString());
            }
        }
    }
}
