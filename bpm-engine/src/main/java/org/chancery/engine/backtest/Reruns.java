package org.chancery.engine.backtest;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.chancery.engine.Rerun;
import org.chancery.engine.Rerun.Finding;
import org.chancery.engine.Rerun.State;
import org.chancery.engine.casefile.Sql;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.conformance.Decision;
import org.chancery.engine.conformance.Feel;
import org.chancery.engine.conformance.Truth;
import org.chancery.engine.conformance.Values;
import org.chancery.engine.gate.Digests;
import org.chancery.engine.gate.PrivatePart;
import org.chancery.engine.rights.CaseRights.Sight;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Ledger;

/**
 * Re-evaluates the decisions in a record. Thread-safe.
 *
 * @param opening decrypts a leaf's private part
 */
public record Reruns(Transactions transactions, Ledger ledger, Function<Leaf, Optional<PrivatePart>> opening) {

    private static final String INPUTS = "inputs.";
    private static final String OUTPUTS = "outputs.";
    private static final String RULES = "rules";

    /** Re-evaluates the leaf's decisions in their original order. */
    public List<Rerun> of(CaseRecords records, long leaf, Sight sight) {
        Feel feel = new Feel();
        // A cell may reference any variable, and the results of earlier decisions in the same evaluation.
        Variables variables = new Variables(withheld -> {});
        Variables evaluation = variables.inner();
        List<Rerun> reruns = new ArrayList<>();
        for (Told told : records.read(ledger, opening)) {
            if (told.leaf() == leaf && told.type().equals("decision")) {
                reruns.add(rerun(told, feel, evaluation, sight));
            } else {
                evaluation = variables.inner();
                if (told.type().equals("variable")) {
                    told.assigned().forEach(variables::set);
                }
            }
        }
        return reruns;
    }

    private Rerun rerun(Told told, Feel feel, Variables variables, Sight sight) {
        String key = told.members().path("decision").path("key").asText();
        int version = told.members().path("decision").path("version").asInt();
        String hash = told.members().path("decision").path("model").asText();
        Map<String, Object> recorded = told.decided();
        Optional<Decision> table =
                file(key, version, hash).map(file -> Decision.read(file).get(key));
        boolean intact = !recorded.containsValue(Variables.UNKNOWN);
        Optional<Decided> now =
                table.filter(found -> intact).flatMap(found -> decide(found, recorded, feel, variables));
        Finding finding = table.isEmpty()
                ? Finding.TABLE_CHANGED
                : !intact
                        ? Finding.VALUE_CHANGED
                        : now.map(one -> one.agreesWith(recorded) ? Finding.SAME : Finding.DIFFERENT)
                                .orElse(Finding.NOT_COMPUTED);
        Shown shown = new Shown(told, recorded, sight);
        return new Rerun(
                told.text("element"),
                key,
                version,
                hash,
                finding,
                shown.inputs(table),
                shown.outputs(now),
                shown.rules(),
                now.filter(one -> shown.rules().isPresent()).map(Decided::rules));
    }

    /** Reads the file directly from the database, because a cached copy would hide tampering. */
    private Optional<byte[]> file(String key, int version, String hash) {
        return transactions
                .run(connection -> Sql.ask(
                        connection,
                        "select b.BYTES_ from ACT_RE_DECISION_DEF d join ACT_GE_BYTEARRAY b"
                                + " on b.DEPLOYMENT_ID_ = d.DEPLOYMENT_ID_ and b.NAME_ = d.RESOURCE_NAME_"
                                + " where d.KEY_ = ? and d.VERSION_ = ? and b.BYTES_ is not null",
                        row -> row.getBytes(1),
                        key,
                        version))
                .stream()
                .filter(file -> Digests.hash(file).equals(hash))
                .findFirst();
    }

    private static Optional<Decided> decide(
            Decision decision, Map<String, Object> recorded, Feel feel, Variables variables) {
        Map<String, Truth> inputs = new HashMap<>();
        for (Decision.Input input : decision.inputs()) {
            Object told = recorded.get(INPUTS + decision.recordedName(input));
            // Records store decimals and dates as strings; the source variables still have their types.
            Truth typed = feel.evaluate(input.expression(), variables.facts());
            boolean fits = typed.known() && Values.same(typed.value(), told);
            inputs.put(input.id(), fits || input.type().startsWith("date") ? typed : Truth.of(told));
        }
        try {
            Decided decided = Decided.of(feel, "", decision, inputs, variables.facts());
            decided.passedOn().forEach((name, value) -> variables.setHere(new Effect.Assigned(name, value, false)));
            return Optional.of(decided);
        } catch (Undecided notComputed) {
            return Optional.empty();
        }
    }

    /** A recorded decision, limited to what the user may see. */
    private record Shown(Told told, Map<String, Object> recorded, Sight sight) {

        List<Rerun.Input> inputs(Optional<Decision> table) {
            return table
                    .map(found ->
                            found.inputs().stream().map(found::recordedName).toList())
                    .orElseGet(() -> names(INPUTS))
                    .stream()
                    .map(name -> new Rerun.Input(
                            name, state(INPUTS + name), text(INPUTS + name, recorded.get(INPUTS + name))))
                    .toList();
        }

        List<Rerun.Output> outputs(Optional<Decided> now) {
            return names(OUTPUTS).stream()
                    .map(name -> {
                        String path = OUTPUTS + name;
                        Object then = recorded.get(path);
                        String again =
                                now.map(one -> text(path, one.like(name, then))).orElse("");
                        return new Rerun.Output(name, state(path), text(path, then), again);
                    })
                    .toList();
        }

        Optional<List<String>> rules() {
            return isShown(RULES) && recorded.get(RULES) instanceof List<?> rows
                    ? Optional.of(rows.stream().map(String::valueOf).toList())
                    : Optional.empty();
        }

        private List<String> names(String side) {
            return recorded.keySet().stream()
                    .filter(path -> path.startsWith(side))
                    .map(path -> path.substring(side.length()))
                    .toList();
        }

        private State state(String path) {
            if (recorded.get(path) == Variables.UNKNOWN) {
                return State.CHANGED;
            }
            return !told.committed().contains(path) ? State.PUBLIC : sight.tells(path) ? State.PROVEN : State.WITHHELD;
        }

        private boolean isShown(String path) {
            return state(path) == State.PUBLIC || state(path) == State.PROVEN;
        }

        private String text(String path, Object value) {
            return isShown(path) ? Values.show(value) : "";
        }
    }
}
