package org.chancery.features.city.twin.workers;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.node.Engine;
import org.chancery.features.city.api.CityCaseService;
import org.chancery.features.city.traffic.ForecastDocument;
import org.chancery.features.city.twin.AlertEvidence;
import org.chancery.features.city.twin.CaseArtifact;
import org.chancery.features.city.twin.TwinReadModel;
import org.chancery.ledger.Sha256;

/**
 * Resolves the documents that a case references by hash, for users who may read the case.
 *
 * @param readModel the unfiltered read model
 */
public record CaseArtifactResolver(Engine engine, TwinReadModel readModel) {

    /** Ids contain neither quotes nor whitespace. */
    private static final Pattern ID_DELIMITER = Pattern.compile("[\"\\s]");

    /** See {@link org.chancery.features.city.twin.DigitalTwin#artifacts}. */
    public List<CaseArtifact> resolve(Actor reader, String caseNumber) {
        List<CaseArtifact> all = Stream.of(
                        findReferenced(caseNumber, "evidence", CaseArtifact.Kind.EVIDENCE, AlertEvidence.COLLECTION),
                        findReferenced(
                                caseNumber, "forecastHash", CaseArtifact.Kind.FORECAST, ForecastDocument.COLLECTION),
                        findReferenced(
                                caseNumber, "ordersHash", CaseArtifact.Kind.ORDERS, DeviceCommandIssuer.COLLECTION))
                .flatMap(Function.identity())
                .toList();
        if (!all.isEmpty()) {
            engine.cases().summary(reader, caseNumber); // throws if the user may not read the case
        }
        return all;
    }

    private Stream<CaseArtifact> findReferenced(
            String caseNumber, String variable, CaseArtifact.Kind kind, String collection) {
        return engine.service(CityCaseService.class).valueHistory(caseNumber, variable).stream()
                .map(hash -> new CaseArtifact(kind, hash.text(), hash.since(), loadText(collection, hash.text())));
    }

    /** Returns the whole text or nothing, since a redacted text would not match its hash. */
    private Optional<String> loadText(String collection, String hash) {
        return readModel
                .document(collection, hash)
                .filter(text -> Sha256.base64Url(text).equals(hash))
                .filter(text -> ID_DELIMITER.splitAsStream(text).noneMatch(readModel::isPersonal));
    }
}
