package org.chancery.engine.enactment;

import java.sql.Connection;
import java.util.List;
import org.chancery.engine.Enactments.Shipped;
import org.chancery.engine.Enactments.State;
import org.chancery.engine.ModelFiles;
import org.chancery.engine.ServiceBundle;
import org.chancery.engine.model.DeployedModels;
import org.chancery.engine.model.Lineage;

/**
 * Deploys the services bundled with the product. Each content is deployed once per ledger, and never replaces a version
 * that the office has deployed or approved; the new files then wait for an analyst.
 */
record ShippedServices(List<ServiceBundle> services, DeployedModels models, Lineage lineage, Attempts attempts) {

    private enum Standing {
        KNOWN,
        NEW,
        HELD_BACK
    }

    void deploy(Commencement turn) {
        for (ServiceBundle service : services) {
            switch (turn.read(table -> standing(table, service))) {
                case NEW -> models.deploy(service.name(), service.resources());
                case HELD_BACK ->
                    attempts.heldBack(service.name(), files(service).hash());
                case KNOWN -> {}
            }
        }
    }

    List<Shipped> heldBack(EnactmentTable table) {
        return services.stream()
                .filter(service -> standing(table, service) == Standing.HELD_BACK)
                .map(service -> new Shipped(key(service), files(service).with(service.scenarios())))
                .toList();
    }

    private Standing standing(EnactmentTable table, ServiceBundle service) {
        Connection connection = table.connection();
        if (lineage.wasDeployed(connection, service.resources())) {
            return Standing.KNOWN;
        }
        ModelFiles files = files(service);
        boolean own = lineage.replacesWhatPersonsDeployed(connection, files)
                || Lineage.processes(files).stream()
                        .anyMatch(key -> !table.of(key, State.APPROVED).isEmpty());
        return own ? Standing.HELD_BACK : Standing.NEW;
    }

    private static String key(ServiceBundle service) {
        List<String> keys = Lineage.processes(files(service));
        return keys.isEmpty() || keys.contains(service.name()) ? service.name() : keys.getFirst();
    }

    private static ModelFiles files(ServiceBundle service) {
        return ModelFiles.read(service.resources());
    }
}
