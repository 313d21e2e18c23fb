package org.chancery.engine.workbench;

import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.chancery.engine.Actor;
import org.chancery.engine.EngineConfig;
import org.chancery.engine.ModelCheckService;
import org.chancery.engine.ModelFiles;
import org.chancery.engine.sandbox.SandboxEngine;

/** Runs the deployment checks without a node, in an empty in-memory engine. Not thread-safe. */
public final class OfflineModelChecker implements AutoCloseable {

    private static final Actor ANALYST = new Actor("analyst", "office", Set.of(Actor.Role.ANALYST), Set.of());

    private final SandboxEngine engine;

    public OfflineModelChecker(Clock clock) {
        var config = new EngineConfig("check", new EngineConfig.Database.Memory(), clock, List.of(), Map.of(), false);
        engine = new SandboxEngine(config, SandboxEngineBootstrap::new, List.of());
    }

    public ModelCheckService.Result check(ModelFiles files) {
        return engine.services().services().service(ModelCheckService.class).check(ANALYST, files);
    }

    @Override
    public void close() {
        engine.close();
    }
}
