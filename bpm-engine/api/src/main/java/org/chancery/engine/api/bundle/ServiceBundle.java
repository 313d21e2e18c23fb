package org.chancery.engine.api.bundle;

import java.util.Map;
import java.util.Optional;
import org.chancery.engine.api.sla.BusinessCalendar;

/**
 * A shipped public service: its models, forms, texts and service task handlers.
 *
 * @param name the deployment name, e.g. {@code est}
 * @param resources content by file name, see {@link ModelService#deploy}
 * @param handlers handlers by name; a model calls one with {@code camunda:delegateExpression="${name}"}
 * @param calendar the business calendar, if a handler starts a legal clock; the same for all services of a node
 * @param scenarios content by file name; copied into the service's first draft, but not deployed
 * @param demoData content by file name, which modules load after the deployment; empty in production
 */
public record ServiceBundle(
        String name,
        Map<String, byte[]> resources,
        Map<String, ServiceTaskHandler> handlers,
        Optional<BusinessCalendar> calendar,
        Map<String, String> scenarios,
        Map<String, String> demoData) {

    /** Creates a bundle without demo data. */
    public ServiceBundle(
            String name,
            Map<String, byte[]> resources,
            Map<String, ServiceTaskHandler> handlers,
            Optional<BusinessCalendar> calendar,
            Map<String, String> scenarios) {
        this(name, resources, handlers, calendar, scenarios, Map.of());
    }

    /** Creates a bundle without scenarios. */
    public ServiceBundle(
            String name,
            Map<String, byte[]> resources,
            Map<String, ServiceTaskHandler> handlers,
            Optional<BusinessCalendar> calendar) {
        this(name, resources, handlers, calendar, Map.of());
    }

    /** Creates a bundle for a service that starts no clocks. */
    public ServiceBundle(String name, Map<String, byte[]> resources, Map<String, ServiceTaskHandler> handlers) {
        this(name, resources, handlers, Optional.empty());
    }

    public ServiceBundle {
        resources = Map.copyOf(resources);
        handlers = Map.copyOf(handlers);
        scenarios = Map.copyOf(scenarios);
        demoData = Map.copyOf(demoData);
    }

    public ServiceBundle withDemoData(Map<String, String> files) {
        return new ServiceBundle(name, resources, handlers, calendar, scenarios, files);
    }
}
