package org.chancery.features.registers.engine;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.node.EngineServices;
import org.chancery.features.registers.CsvLoader;
import org.chancery.features.registers.RegisterLoadService;
import org.chancery.features.registers.RegisterService;

/** Fills a register with a pack's demo data, as an ordinary load by two fictitious clerks. */
record DemoDataLoader(EngineServices services) {

    private static final Actor READER = new Actor("p-demo-auditor", "audit", Set.of(Actor.Role.AUDITOR), Set.of());

    /**
     * Does nothing if the register has had a load.
     *
     * @param file {@code REGISTER.csv}
     */
    void load(String file, String csv) {
        String register = file.replaceFirst("\\.csv$", "");
        String custodian = services.service(RegisterService.class)
                .get(READER, register)
                .declaration()
                .custodian();
        RegisterLoadService loads = services.service(RegisterLoadService.class);
        Actor proposer = clerk("p-demo-proposer", custodian);
        if (loads.list(proposer, register).stream()
                .anyMatch(load -> load.written().rows() > 0)) {
            return;
        }
        try {
            CsvLoader.Outcome outcome = new CsvLoader(services, proposer, register, true, rows -> {})
                    .propose(file, () -> new ByteArrayInputStream(csv.getBytes(StandardCharsets.UTF_8)));
            String load = outcome.load().orElseThrow(() -> new IllegalStateException(file + ": " + outcome.report()));
            loads.approve(clerk("p-demo-approver", custodian), load);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Actor clerk(String id, String department) {
        return new Actor(id, department, Set.of(Actor.Role.CLERK), Set.of(department));
    }
}
