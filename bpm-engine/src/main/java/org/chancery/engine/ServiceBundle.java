package org.chancery.engine;

import java.util.Map;
import java.util.Optional;

/**
 * A public service as it ships: its models, forms and texts, and the work its models call by name.
 *
 * @param name name of the deployment, e.g. {@code est}
 * @param resources file name to content, see {@link Models#deploy}
 * @param works name to work; a model calls it as {@code camunda:delegateExpression="${name}"}
 * @param counting how the office counts days, if its works start clocks; the same for all services of a node
 */
public record ServiceBundle(
        String name, Map<String, byte[]> resources, Map<String, Work> works, Optional<Counting> counting) {

    /** Of a service that starts no clocks. */
    public ServiceBundle(String name, Map<String, byte[]> resources, Map<String, Work> works) {
        this(name, resources, works, Optional.empty());
    }

    public ServiceBundle {
        resources = Map.copyOf(resources);
        works = Map.copyOf(works);
    }
}
