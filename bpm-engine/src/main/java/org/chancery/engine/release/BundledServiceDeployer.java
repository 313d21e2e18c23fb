package org.chancery.engine.release;

import java.sql.Connection;
import java.util.List;
import org.chancery.engine.ModelFiles;
import org.chancery.engine.ReleaseService.BundledService;
import org.chancery.engine.ReleaseService.State;
import org.chancery.engine.ServiceBundle;
import org.chancery.engine.model.DefaultModelService;
import org.chancery.engine.model.DeploymentHistory;

/**
 * Deploys the services bundled with the product. Each content is deployed once per ledger, and never replaces a version
 * that the office has deployed or approved; the new files then wait for an analyst.
 */
record BundledServiceDeployer(
        List<ServiceBundle> services,
        DefaultModelService models,
        DeploymentHistory history,
        DeniedDeploymentLog deniedAttempts) {

    private enum Status {
        KNOWN,
        NEW,
        HELD_BACK
    }

    void deploy(ScheduledDeployer deployer) {
        for (ServiceBundle service : services) {
            switch (deployer.read(repository -> status(repository, service))) {
                case NEW -> models.deploy(service.name(), service.resources());
                case HELD_BACK ->
                    deniedAttempts.recordSkippedBundle(
                            service.name(), files(service).hash());
                case KNOWN -> {}
            }
        }
    }

    List<BundledService> skipped(ReleaseRepository repository) {
        return services.stream()
                .filter(service -> status(repository, service) == Status.HELD_BACK)
                .map(service -> new BundledService(key(service), files(service).with(service.scenarios())))
                .toList();
    }

    private Status status(ReleaseRepository repository, ServiceBundle service) {
        Connection connection = repository.connection();
        if (history.wasDeployed(connection, service.resources())) {
            return Status.KNOWN;
        }
        ModelFiles files = files(service);
        boolean customized = history.replacesUserDeployment(connection, files)
                || DeploymentHistory.processKeys(files).stream()
                        .anyMatch(key -> !repository
                                .findByServiceAndState(key, State.APPROVED)
                                .isEmpty());
        return customized ? Status.HELD_BACK : Status.NEW;
    }

    private static String key(ServiceBundle service) {
        List<String> keys = DeploymentHistory.processKeys(files(service));
        return keys.isEmpty() || keys.contains(service.name()) ? service.name() : keys.getFirst();
    }

    private static ModelFiles files(ServiceBundle service) {
        return ModelFiles.read(service.resources());
    }
}
