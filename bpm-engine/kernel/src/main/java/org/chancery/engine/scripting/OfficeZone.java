package org.chancery.engine.scripting;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.operaton.bpm.engine.impl.cfg.AbstractProcessEnginePlugin;
import org.operaton.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;
import org.operaton.bpm.engine.impl.cfg.ProcessEnginePlugin;
import org.operaton.bpm.engine.impl.context.Context;

/** The time zone of dates and times that have no offset. Each engine has its own. */
public final class OfficeZone extends AbstractProcessEnginePlugin {

    private final ZoneId zone;

    private OfficeZone(ZoneId zone) {
        this.zone = zone;
    }

    /** Sets the zone of an engine that is being built. */
    public static void install(ProcessEngineConfigurationImpl engine, ZoneId zone) {
        List<ProcessEnginePlugin> plugins = new ArrayList<>(engine.getProcessEnginePlugins());
        plugins.add(new OfficeZone(zone));
        engine.setProcessEnginePlugins(plugins);
    }

    /** Returns the zone of the engine that runs a command on this thread; UTC if there is none. */
    public static ZoneId current() {
        return Stream.ofNullable(Context.getProcessEngineConfiguration())
                .flatMap(engine -> engine.getProcessEnginePlugins().stream())
                .filter(OfficeZone.class::isInstance)
                .map(plugin -> ((OfficeZone) plugin).zone)
                .findFirst()
                .orElse(ZoneOffset.UTC);
    }
}
