package org.chancery.engine;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A shipped public service: its models, forms, texts and service task handlers.
 *
 * @param name the deployment name, e.g. {@code est}
 * @param resources content by file name, see {@link Models#deploy}
 * @param works handlers by name; a model calls one with {@code camunda:delegateExpression="${name}"}
 * @param counting the business calendar, if a handler starts a legal clock; the same for all services of a node
 * @param scenarios content by file name; copied into the service's first draft, but not deployed
 */
public record ServiceBundle(String name, Map<String, byte[]> resources, Map<String, Work> works, Optional<Counting> counting, Map<String, String> scenarios) {

    /** Creates a bundle without scenarios. */
    public ServiceBundle(
            String name, Map<String, byte[]> resources, Map<String, Work> works, Optional<Counting> counting) {
        this(name, resources, works, counting, Map.of());
    }

    /** Creates a bundle for a service that starts no clocks. */
    public ServiceBundle(String name, Map<String, byte[]> resources, Map<String, Work> works) {
        this(name, resources, works, Optional.empty());
    }

    public ServiceBundle {
        resources = Map.copyOf(resources);
        works = Map.copyOf(works);
        scenarios = Map.copyOf(scenarios);
    }
}
