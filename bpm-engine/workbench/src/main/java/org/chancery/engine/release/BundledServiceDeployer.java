package org.chancery.engine.release;

import java.sql.Connection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.workbench.ReleaseService.BundledService;
import org.chancery.engine.api.workbench.ReleaseService.State;
import org.chancery.engine.deployment.DefaultModelService;
import org.chancery.engine.deployment.DeploymentHistory;

/**
 * Deploys the services bundled with the product. Each content is deployed once per ledger, and never replaces a version
 * that the office has deployed or approved; the new files then wait for an analyst, and so do those of
 * the services that need them.
 */
record BundledServiceDeployer(
        List<ServiceBundle> services,
        DefaultModelService models,
        DeploymentHistory history,
        DeniedDeploymentLog deniedAttempts,
        Map<ServiceBundle, List<String>> cachedKeys) {

    BundledServiceDeployer(
            List<ServiceBundle> services,
            DefaultModelService models,
            DeploymentHistory history,
            DeniedDeploymentLog deniedAttempts) {
        this(services, models, history, deniedAttempts, new ConcurrentHashMap<>());
    }

    private enum Status {
        KNOWN,
        NEW,
        HELD_BACK
    }

    void deploy(ScheduledDeployer deployer) {
        if (deployer.read(repository -> services.stream()
                .allMatch(service -> history.wasDeployed(repository.connection(), service.resources())))) {
            return; // a restart parses no model
        }
        for (ServiceBundle service : inDependencyOrder()) {
            switch (deployer.read(repository -> status(repository, service))) {
                case NEW -> models.deployFiles(service.name(), service.resources());
                case HELD_BACK ->
                    deniedAttempts.recordSkippedBundle(
                            service.name(), files(service).hash());
                case KNOWN -> {}
            }
        }
    }

    /** Keeps the order, except that a service follows those that its manifest needs. */
    private Set<ServiceBundle> inDependencyOrder() {
        Set<ServiceBundle> ordered = new LinkedHashSet<>();
        Set<ServiceBundle> visited = new HashSet<>();
        services.forEach(service -> addAfterDependencies(service, visited, ordered));
        return ordered;
    }

    private void addAfterDependencies(ServiceBundle service, Set<ServiceBundle> visited, Set<ServiceBundle> ordered) {
        if (visited.add(service)) {
            dependencies(service).forEach(other -> addAfterDependencies(other, visited, ordered));
            ordered.add(service);
        }
    }

    private Stream<ServiceBundle> dependencies(ServiceBundle service) {
        return files(service).manifest().stream()
                .flatMap(manifest -> manifest.services().stream())
                .flatMap(key ->
                        services.stream().filter(other -> processKeys(other).contains(key)));
    }

    List<BundledService> skipped(ReleaseRepository repository) {
        return services.stream()
                .filter(service -> status(repository, service) == Status.HELD_BACK)
                .map(service -> new BundledService(key(service), files(service).with(service.scenarios())))
                .toList();
    }

    private Status status(ReleaseRepository repository, ServiceBundle service) {
        if (history.wasDeployed(repository.connection(), service.resources())) {
            return Status.KNOWN;
        }
        Set<ServiceBundle> needed = new HashSet<>();
        addAfterDependencies(service, new HashSet<>(), needed);
        return needed.stream().anyMatch(one -> isHeldBack(repository, one)) ? Status.HELD_BACK : Status.NEW;
    }

    private boolean isHeldBack(ReleaseRepository repository, ServiceBundle service) {
        Connection connection = repository.connection();
        if (history.wasDeployed(connection, service.resources())) {
            return false;
        }
        return history.replacesUserDeployment(connection, files(service))
                || processKeys(service).stream()
                        .anyMatch(key -> !repository
                                .findByServiceAndState(key, State.APPROVED)
                                .isEmpty());
    }

    private List<String> processKeys(ServiceBundle service) {
        return cachedKeys.computeIfAbsent(service, first -> DeploymentHistory.processKeys(files(service)));
    }

    private String key(ServiceBundle service) {
        List<String> keys = processKeys(service);
        return keys.isEmpty() || keys.contains(service.name()) ? service.name() : keys.getFirst();
    }

    private static ModelFiles files(ServiceBundle service) {
        return ModelFiles.read(service.resources());
    }
}
