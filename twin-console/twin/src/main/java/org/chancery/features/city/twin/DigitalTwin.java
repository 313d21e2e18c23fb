package org.chancery.features.city.twin;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;

/** The twin's API for users and API clients. Thread-safe; errors are {@link EngineException}s. */
public interface DigitalTwin {

    /**
     * Returns the read model without the readings, faults, commands and proofs of personal devices. It exposes only the
     * {@link AlertEvidence} collection, because the others hold subscribers' secrets and message counts per household.
     *
     * @throws EngineException.NotPermitted unless the actor is a city operator, analyst, auditor or administrator
     * @throws EngineException.NotCurrent while this node replays the journal after startup
     */
    TwinReadModel readModel(Actor actor);

    /** Returns what the built-in domains and the deployed packs declare. It says nothing about any entity. */
    CityDomains domains();

    /** Returns a SPARQL service over the current state visible through {@link #readModel}. */
    SparqlService sparql(Actor actor);

    /** Returns an entity's name, which is public unless the entity was ever personal. See {@link CityEntity#name}. */
    default Optional<String> publicName(String id, String languageTag) {
        return nonPersonalEntity(id).map(entity -> entity.name(languageTag));
    }

    /** Returns an entity's description, unless it was ever personal. The caller decides who may see it. */
    default Optional<CityEntity> nonPersonalEntity(String id) {
        TwinReadModel readModel = readModel(Actor.TWIN);
        return readModel.now().entity(id).filter(_ -> !readModel.isPersonal(id));
    }

    /**
     * Returns the evidence that opened a city case, followed by its forecasts and device commands; empty for any other case. Requires
     * only read access to the case, so an inspector without access to the city can see them.
     */
    List<CaseArtifact> artifacts(Actor actor, String caseNumber);

    /** Returns the NGSI-LD API, which takes the actor with each request. */
    NgsiService ngsi();

    /** Returns the endpoint for gateways that use HTTP, which takes their credentials with each message. */
    HttpIngestService httpIngest();

    IngestService.Status ingestStatus(Actor actor);

    ReadingSource source();

    /**
     * Returns the errors of invalid rule tables, by decision, in English. The last valid version, if any, stays active.
     */
    Map<String, String> ruleTableErrors(Actor actor);
}
