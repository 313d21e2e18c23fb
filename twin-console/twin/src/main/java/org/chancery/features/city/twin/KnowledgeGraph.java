package org.chancery.features.city.twin;

import java.util.List;
import java.util.SortedMap;

/** An RDF view of the city in the {@link TwinReadModel}. It contains no personal readings. Thread-safe. */
public interface KnowledgeGraph {

    /**
     * Finds the entities affected by an event at this entity: its roads, its district, its corridor with signals, signs
     * and bus lines, nearby schools and companies (for a district or an air station, those in the district), and the
     * posts there.
     *
     * @return the ids by type, sorted
     */
    SortedMap<String, List<String>> findAffected(String id);

    /** Returns the entity's SHACL violations, in English. Call this before storing an entity. */
    List<String> validate(CityEntity entity);
}
