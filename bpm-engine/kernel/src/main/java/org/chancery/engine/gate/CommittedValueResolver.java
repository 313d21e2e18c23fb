package org.chancery.engine.gate;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.chancery.engine.api.value.CanonicalJson;
import org.chancery.engine.api.value.StoredVariable;
import org.chancery.engine.rowimage.RowImage;
import org.chancery.engine.spi.record.ParsedRecord;
import org.chancery.engine.spi.record.ParsedTransition;
import org.chancery.ledger.CommittedValue;
import org.chancery.ledger.CommittedValue.Disclosure;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.Salt;
import tools.jackson.databind.JsonNode;

/**
 * Recovers a record's committed values and their salts from its private part. Withheld facts are stored there directly;
 * variables and personal field commitments are in the row images. If rows in several scopes have the same name, the
 * commitment identifies the right value.
 */
public final class CommittedValueResolver {

    private final byte[] seed;
    private final IntFunction<JsonNode> withheld;
    private final Map<String, Set<String>> rows = new HashMap<>();

    private CommittedValueResolver(PrivatePart part, IntFunction<JsonNode> withheld, byte[] seed) {
        this.seed = seed;
        this.withheld = withheld;
        part.imagesWithHistory().forEach(this::collectCandidates);
    }

    /**
     * Returns the values of the uncompressed transitions, ordered by transition and name.
     *
     * @param caseSalt the salt of the record's case
     * @return each with its salt and value, unless the value is not in the private part
     */
    public static List<CommittedValue> resolveAll(Ledger ledger, Leaf leaf, PrivatePart part, byte[] caseSalt) {
        return resolve(
                ledger,
                leaf,
                part,
                caseSalt,
                record -> record.uncompressedTransitions().toList());
    }

    /** Like {@link #resolveAll}, for the selected list of the record's transitions. */
    public static List<CommittedValue> resolve(
            Ledger ledger,
            Leaf leaf,
            PrivatePart part,
            byte[] caseSalt,
            Function<ParsedRecord, List<ParsedTransition>> selector) {
        ParsedRecord record = new DecryptedRecord(ledger, leaf, same -> Optional.of(part));
        return resolve(record, selector.apply(record), part, seed(leaf.id(), part, caseSalt));
    }

    static byte[] seed(UUID record, PrivatePart part, byte[] caseSalt) {
        return part.seed().length > 0 ? part.seed() : ValueCommitments.seed(caseSalt, record);
    }

    static List<CommittedValue> resolve(
            ParsedRecord record, List<ParsedTransition> transitions, PrivatePart part, byte[] seed) {
        CommittedValueResolver values = new CommittedValueResolver(part, record.withheld(), seed);
        List<CommittedValue> all = new ArrayList<>();
        for (int number = 0; number < transitions.size(); number++) {
            JsonNode set = transitions.get(number).members().path("set");
            for (String name :
                    set.propertyStream().map(Map.Entry::getKey).sorted().toList()) {
                String commitment = set.get(name).asString("");
                all.add(new CommittedValue(number, name, values.findDisclosure(number, name, commitment)));
            }
        }
        return all;
    }

    private void collectCandidates(RowImage image) {
        switch (image.table().name()) {
            case "ACT_HI_DETAIL" -> {
                if (image.value("VAR_TYPE_") != null) {
                    add(
                            (String) image.value("NAME_"),
                            StoredVariable.ofRow(image.value("VAR_TYPE_"), image.value("TEXT_"), image.value("LONG_"))
                                    .toString());
                }
            }
            case "CH_FIELD" -> {
                if (image.value("COMMITMENT_") != null) {
                    add((String) image.key()[1], (String) image.value("COMMITMENT_"));
                }
            }
            default -> {}
        }
    }

    private void add(String name, String value) {
        rows.computeIfAbsent(name, key -> new LinkedHashSet<>()).add(value);
    }

    private Optional<Disclosure> findDisclosure(int transition, String name, String commitment) {
        return candidates(transition, name).stream()
                .filter(value ->
                        ValueCommitments.commit(seed, transition, name, value).equals(commitment))
                .findFirst()
                .map(value -> new Disclosure(
                        new Salt(ValueCommitments.salt(seed, transition, name)), value, Optional.empty()));
    }

    private Set<String> candidates(int transition, String name) {
        JsonNode fact = withheld.apply(transition).get(name);
        return fact != null
                ? Set.of(new String(CanonicalJson.write(ParsedRecord.toValue(fact)), StandardCharsets.UTF_8))
                : rows.getOrDefault(name, Set.of());
    }
}
