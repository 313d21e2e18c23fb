package org.chancery.features.access.engine;

import java.sql.Connection;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.model.DecisionModel;
import org.chancery.engine.spi.form.FormField;
import org.chancery.engine.spi.model.DeploymentExtension;
import org.chancery.features.registers.RegisterDeclaration;
import org.chancery.features.registers.engine.RegisterReader;

/** Checks and stores a pack's access policies. A policy covers only a register or a service of its own pack. */
record PolicyDeployer(DeploymentExtension.Pack pack) {

    private static final int MAX_DMN_LENGTH = 200_000;

    /** Returns the first error of each policy, and the deliveries that could run outside the main shard. */
    List<Finding> check() {
        List<Finding> findings = new ArrayList<>();
        Set<String> targets = new HashSet<>();
        pack.files().filterBySuffix(AccessPolicy.SUFFIX).forEach((name, file) -> {
            try {
                AccessPolicy policy = AccessPolicy.parse(file, findDmn(file));
                String target = policy.register() + policy.service();
                require(
                        targets.add(AccessPolicy.target(policy.register(), policy.service())),
                        "access.duplicate",
                        target);
                if (policy.register().isEmpty()) {
                    require(pack.processes().contains(target), "access.target", target);
                } else {
                    checkFields(policy);
                }
            } catch (NotPermitted invalid) {
                findings.add(new Finding(name, "", invalid.code(), invalid.details()));
            }
        });
        pack.tasks().stream()
                .filter(task -> task.template() instanceof DeliverToVaultTask && task.sharded())
                .forEach(task -> findings.add(new Finding(task.file(), task.element(), "vault.main-shard", Map.of())));
        return findings;
    }

    private void checkFields(AccessPolicy policy) {
        String file = pack.files().texts().get(policy.register() + RegisterDeclaration.SUFFIX);
        require(file != null, "access.target", policy.register());
        RegisterDeclaration register = RegisterReader.parse(file);
        require(
                !policy.vault()
                        || register.personal()
                                && register.field(register.key())
                                        .filter(FormField::identifiesPerson)
                                        .isPresent(),
                "access.vault-register",
                policy.register());
        Stream.concat(
                        policy.sensitive().stream(),
                        policy.purposes().values().stream().flatMap(purpose -> purpose.fields().stream()))
                .forEach(field -> require(register.field(field).isPresent(), "access.field", field));
    }

    void deploy(Connection connection) {
        PolicyRepository policies = new PolicyRepository(connection);
        pack.processes().forEach(policies::deleteByProcess);
        pack.files()
                .filterBySuffix(AccessPolicy.SUFFIX)
                .values()
                .forEach(file -> policies.save(pack.processes().getFirst(), file, findDmn(file)));
    }

    /** Only the first matching row counts, so the table must not collect or reorder its rows. */
    private String findDmn(String file) {
        String id = AccessPolicy.parseDecisionId(file);
        return pack.files().filterBySuffix(".dmn").values().stream()
                .filter(dmn -> dmn.length() <= MAX_DMN_LENGTH)
                .filter(dmn -> DecisionModel.parseAll(dmn).stream()
                        .anyMatch(table -> table.id().equals(id)
                                && String.valueOf(table.hitPolicy()).matches("FIRST|UNIQUE")
                                && table.outputs().stream()
                                        .anyMatch(output -> output.expression().equals("permit"))))
                .findFirst()
                .orElseThrow(() -> new NotPermitted("access.decision", Map.of("name", id)));
    }

    private static void require(boolean valid, String code, String name) {
        if (!valid) {
            throw new NotPermitted(code, Map.of("name", name));
        }
    }
}
