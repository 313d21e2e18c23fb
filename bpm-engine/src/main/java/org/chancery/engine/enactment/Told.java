package org.chancery.engine.enactment;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.Backtests;
import org.chancery.engine.Comparisons.Severity;
import org.chancery.engine.Enactments.Enactment;
import org.chancery.engine.Enactments.Evidence;
import org.chancery.engine.Enactments.State;
import org.chancery.engine.Enactments.Step;
import org.chancery.engine.Enactments.Terms;
import org.chancery.engine.EngineException;
import org.chancery.engine.ModelFiles;
import org.chancery.ledger.Ledger;

/** Builds and reads the public content of release records. */
final class Told {

    private static final ObjectMapper JSON = new ObjectMapper();

    private Told() {}

    static Map<String, Object> proposal(Terms terms, Evidence evidence, Optional<ModelFiles> base, ModelFiles files) {
        Map<String, Object> told = new TreeMap<>();
        told.put("draft", evidence.revision().draft());
        told.put("revision", evidence.revision().revision());
        told.put("files", evidence.files());
        base.ifPresent(replaced -> told.put("replaces", replaced.hash()));
        told.put("ground", terms.ground());
        terms.effective().ifPresent(day -> told.put("day", day.toString()));
        told.put("rule", terms.rule().name());
        terms.cutOver().ifPresent(day -> told.put("cutOver", day.toString()));
        told.put("renamed", terms.renamed());
        told.put("warnings", evidence.warnings());
        told.put("changes", Stream.of(Severity.values()).collect(Collectors.toMap(Severity::name, evidence::changes)));
        told.put("scenarios", Map.of("passed", evidence.scenarios().size(), "files", scenarios(files)));
        evidence.backtest().ifPresent(backtest -> told.put("backtest", figures(backtest)));
        return told;
    }

    /** Hashes the scenario files in the way that {@link ModelFiles#hash()} hashes the others. */
    private static String scenarios(ModelFiles files) {
        return ModelFiles.hash(files.ending(ModelFiles.SCENARIO).entrySet().stream()
                .map(file -> ModelFiles.hash(file.getValue()) + "  " + file.getKey() + "\n")
                .collect(Collectors.joining()));
    }

    private static Map<String, Integer> figures(Backtests.Summary backtest) {
        return Map.of(
                "cases", backtest.cases(),
                "changed", backtest.changed(),
                "better", backtest.better(),
                "worse", backtest.worse(),
                "undecided", backtest.undecided());
    }

    static Map<String, Object> approval(Enactment proposed, Instant due, Optional<Instant> migration) {
        Map<String, Object> told = new TreeMap<>(inForce(proposed.evidence().files(), due));
        migration.ifPresent(at -> told.put("migration", at.toString()));
        return told;
    }

    /** @param files the hash of the files */
    static Map<String, Object> inForce(String files, Instant due) {
        return Map.of("files", files, "effective", due.toString());
    }

    /** Returns whether the ledger, not just a row, shows that these files were approved for this time. */
    static boolean isApproved(Ledger ledger, Enactment enactment, ModelFiles files, Instant due) {
        return of(ledger, enactment, State.APPROVED)
                .anyMatch(told -> told.path("files").asText().equals(files.hash())
                        && told.path("effective").asText().equals(due.toString()));
    }

    /** Returns whether the ledger shows that a migration was approved for this time and mapping. */
    static boolean isApproved(Ledger ledger, Enactment enactment, Instant migration) {
        JsonNode renamed = JSON.valueToTree(enactment.terms().renamed());
        return of(ledger, enactment, State.APPROVED)
                        .anyMatch(told -> told.path("migration").asText().equals(migration.toString()))
                && of(ledger, enactment, State.PROPOSED)
                        .map(told -> told.path("renamed"))
                        .anyMatch(told -> told.isEmpty() ? renamed.isEmpty() : told.equals(renamed));
    }

    private static Stream<JsonNode> of(Ledger ledger, Enactment enactment, State state) {
        return enactment.step(state).flatMap(Step::leaf).stream()
                .flatMap(leaf -> record(ledger, leaf).path("transitions").valueStream())
                .filter(told -> told.path("type").asText().equals(Act.type(state))
                        && told.path("enactment").asText().equals(enactment.id()));
    }

    private static JsonNode record(Ledger ledger, long leaf) {
        try {
            return JSON.readTree(ledger.leaf(leaf).publicPart());
        } catch (IOException e) {
            throw new EngineException.Failed("leaf " + leaf + " is not a record", e);
        }
    }
}
