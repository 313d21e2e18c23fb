package org.chancery.engine.casework;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import org.chancery.engine.EngineException;
import org.chancery.engine.casefile.CaseFile;
import org.chancery.engine.casefile.DeploymentLeaves;
import org.chancery.engine.casefile.SealedFields;
import org.chancery.engine.gate.CommittedValues;
import org.chancery.engine.gate.PrivatePart;
import org.chancery.engine.model.DeployedFiles;
import org.chancery.engine.rights.CaseRights.Sight;
import org.chancery.ledger.CasePage;
import org.chancery.ledger.CommittedValue;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.PersonKeys;
import org.chancery.ledger.Receipt;

/** Creates receipts for a case's records, disclosing the values that the recipient may see. */
final class CaseReceipts {

    private static final ObjectMapper JSON = new ObjectMapper();

    private final Ledger ledger;
    private final DeployedFiles files;
    private final DeploymentLeaves deployments;
    private final PersonKeys keys;
    private final Function<Leaf, Optional<PrivatePart>> opening;

    /** @param opening decrypts a leaf's private part */
    CaseReceipts(Ledger ledger, DeployedFiles files, PersonKeys keys, Function<Leaf, Optional<PrivatePart>> opening) {
        this.ledger = ledger;
        this.files = files;
        this.deployments = new DeploymentLeaves(ledger);
        this.keys = keys;
        this.opening = opening;
    }

    /** Creates a receipt with the values that the viewer may see, including personal fields. */
    Receipt shown(byte[] caseSalt, Sight sight, long leaf) {
        return receipt(caseSalt, leaf, (value, part) -> {
            if (!sight.tells(value.name())) {
                return value.withheld();
            }
            return sight.shows(value.name()) ? new SealedFields(part, keys).opened(value) : value;
        });
    }

    /**
     * Creates a page for third parties. It discloses non-personal form values, but nothing derived from personal data.
     */
    CasePage page(CaseFile file, byte[] caseSalt, Sight sight, List<Long> leaves) {
        Set<String> asked = files.entryFields(file.definitionId());
        List<Receipt> receipts = leaves.stream()
                .map(leaf -> receipt(
                        caseSalt,
                        leaf,
                        (value, part) ->
                                asked.contains(value.name()) && sight.tells(value.name()) ? value : value.withheld()))
                .toList();
        OptionalLong deployed =
                deployments.of(files.version(file.definitionId()), files.deployedAt(file.definitionId()));
        return deployed.isPresent()
                ? new CasePage(
                        receipts,
                        Optional.of(ledger.receipt(deployed.getAsLong())),
                        files.readingMatter(file.definitionId()))
                : new CasePage(receipts, Optional.empty(), Map.of());
    }

    /** Returns a receipt without values for the latest of these records that may contain the case's status. */
    Optional<Receipt> latestStatus(String pseudonym, List<Long> leaves) {
        return leaves.reversed().stream()
                .filter(leaf -> statesStatus(ledger.leaf(leaf), pseudonym))
                .findFirst()
                .map(ledger::receipt);
    }

    /**
     * Returns whether a record may contain the case's status. In a multi-case record, each transition identifies its
     * own case. A record with no public transitions could contain any status, so it matches and its recipient sees that
     * the status is unknown.
     */
    static boolean statesStatus(Leaf leaf, String pseudonym) {
        try {
            JsonNode record = JSON.readTree(leaf.publicPart());
            if (record.has("transitionsHash") && record.path("transitions").isEmpty()) {
                return true;
            }
            for (JsonNode transition : record.path("transitions")) {
                JsonNode named = transition.has("case") ? transition.path("case") : record.path("case");
                if (transition.path("type").asText().equals("status")
                        && named.asText().equals(pseudonym)) {
                    return true;
                }
            }
            return false;
        } catch (IOException e) {
            throw new EngineException.Failed("leaf " + leaf.index() + " is not a record", e);
        }
    }

    /**
     * Returns whether a record belongs to one case. A multi-case record has its own seed, and a viewer of one case must
     * not be able to open another's values.
     */
    private static boolean ofOneCase(PrivatePart part) {
        return part.seed().length == 0;
    }

    private interface Showing {
        CommittedValue of(CommittedValue value, PrivatePart part);
    }

    private Receipt receipt(byte[] caseSalt, long index, Showing showing) {
        Receipt receipt = ledger.receipt(index);
        Leaf leaf = ledger.leaf(index);
        List<CommittedValue> values = opening.apply(leaf)
                .map(part -> CommittedValues.of(leaf, part, caseSalt).stream()
                        .map(value -> ofOneCase(part) ? showing.of(value, part) : value.withheld())
                        .toList())
                .orElse(List.of());
        return values.isEmpty() ? receipt : receipt.with(values);
    }
}
