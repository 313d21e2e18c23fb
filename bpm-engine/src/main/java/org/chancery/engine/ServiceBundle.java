package org.chancery.engine;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A public service as it ships: its models, forms and texts, and the work its models call by name.
 *
 * @param name name of the deployment, e.g. {@code est}
 * @param resources file name to content, see {@link Models#deploy}
 * @param works name to work; a model calls it as {@code camunda:delegateExpression="${name}"}
 * @param counting how the office counts days, if its works start clocks; the same for all services of a node
 * @param limits by process key, those with which its works start clocks: a case of an earlier release, which has dates
 *     alone, gets a clock with the first that gives just these dates
 * @param scenarios file name to content, with which the first draft of the service begins; they are not deployed
 */
public record ServiceBundle(
        String name,
        Map<String, byte[]> resources,
        Map<String, Work> works,
        Optional<Counting> counting,
        Map<String, List<Limits>> limits,
        Map<String, String> scenarios) {

    /** Of a service that comes without scenarios. */
    public ServiceBundle(
            String name,
            Map<String, byte[]> resources,
            Map<String, Work> works,
            Optional<Counting> counting,
            Map<String, List<Limits>> limits) {
        this(name, resources, works, counting, limits, Map.of());
    }

    /** Of a service that has no cases from before there were clocks. */
    public ServiceBundle(
            String name, Map<String, byte[]> resources, Map<String, Work> works, Optional<Counting> counting) {
        this(name, resources, works, counting, Map.of());
    }

    /** Of a service that starts no clocks. */
    public ServiceBundle(String name, Map<String, byte[]> resources, Map<String, Work> works) {
        this(name, resources, works, Optional.empty());
    }

    public ServiceBundle {
        resources = Map.copyOf(resources);
        works = Map.copyOf(works);
        limits = Map.copyOf(limits);
        scenarios = Map.copyOf(scenarios);
    }
}
