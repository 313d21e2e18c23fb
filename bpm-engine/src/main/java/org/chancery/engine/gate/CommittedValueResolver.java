package org.chancery.engine.gate;

import static org.chancery.engine.json.JsonCodec.JSON;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.chancery.engine.rowimage.RowImage;
import org.chancery.ledger.CommittedValue;
import org.chancery.ledger.CommittedValue.Disclosure;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Salt;

/**
 * Recovers a record's committed values and their salts from its private part. Withheld facts are stored there directly;
 * variables and personal field commitments are in the row images. If rows in several scopes have the same name, the
 * commitment identifies the right value.
 */
public final class CommittedValueResolver {

    private static final TypeReference<Map<String, Map<String, Object>>> WITHHELD = new TypeReference<>() {};

    private final byte[] seed;
    private final Map<String, Map<String, Object>> withheld;
    private final Map<String, Set<String>> rows = new HashMap<>();

    private CommittedValueResolver(PrivatePart part, byte[] seed) throws IOException {
        this.seed = seed;
        this.withheld = part.withheld().length > 0 ? JSON.readValue(part.withheld(), WITHHELD) : Map.of();
        part.images().forEach(this::collectCandidates);
    }

    /**
     * Returns the values of all transitions, ordered by transition and name.
     *
     * @param caseSalt the salt of the record's case
     * @return each with its salt and value, unless the value is not in the private part
     */
    public static List<CommittedValue> resolveAll(Leaf leaf, PrivatePart part, byte[] caseSalt) {
        try {
            byte[] seed = part.seed().length > 0 ? part.seed() : ValueCommitments.seed(caseSalt, leaf.id());
            CommittedValueResolver values = new CommittedValueResolver(part, seed);
            List<CommittedValue> all = new ArrayList<>();
            int number = 0;
            for (JsonNode transition : JSON.readTree(leaf.publicPart()).path("transitions")) {
                Map<String, String> set = new TreeMap<>();
                transition
                        .path("set")
                        .properties()
                        .forEach(name -> set.put(name.getKey(), name.getValue().asText()));
                int index = number;
                set.forEach((name, commitment) ->
                        all.add(new CommittedValue(index, name, values.findDisclosure(index, name, commitment))));
                number++;
            }
            return all;
        } catch (IOException e) {
            throw new IllegalArgumentException("leaf " + leaf.index() + " is not a record", e);
        }
    }

    private void collectCandidates(RowImage image) {
        switch (image.table().name()) {
            case "ACT_HI_DETAIL" -> {
                if (image.value("VAR_TYPE_") != null) {
                    add((String) image.value("NAME_"), encodeVariable(image));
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

    /** Encodes a variable in the form that {@link HistoryAnnotator} commits to. */
    private static String encodeVariable(RowImage detail) {
        Object value = detail.value("TEXT_");
        value = value == null ? detail.value("LONG_") : value;
        value = value == null ? detail.value("DOUBLE_") : value;
        return detail.value("VAR_TYPE_") + ":" + (value == null ? "" : value);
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
        Map<String, Object> facts = withheld.getOrDefault(Integer.toString(transition), Map.of());
        return facts.containsKey(name)
                ? Set.of(new String(CanonicalJson.write(facts.get(name)), StandardCharsets.UTF_8))
                : rows.getOrDefault(name, Set.of());
    }
}
